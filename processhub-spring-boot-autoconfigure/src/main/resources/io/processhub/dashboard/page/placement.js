// The instances of an active process, its settings, and the reasons for its recent moves

import { moveChoice } from "./actions.js";
import { link } from "./address.js";
import { heading, table } from "./cards.js";
import { element } from "./elements.js";
import { count, describe, time } from "./words.js";

const POLICIES = { PERMANENT: "always", TRANSIENT: "after a crash only", TEMPORARY: "never" };

export function placement(hub, { id, instances, history, targets, restart, shutdownTimeout, argumentType, saved, metadata }) {
	const [first] = instances;
	const others = first.state === "RUNNING" ? targets.filter((node) => node.id !== first.nodeId) : [];
	const facts = [
		["Restart policy", POLICIES[restart]],
		["Shutdown timeout", `${count(shutdownTimeout / 1000)} s`],
		["Argument", argumentType],
		["Saved state", saved && `${count(saved.size)} bytes at ${time(saved.time)}; saved ${saved.saves === 1 ? "once" : `${count(saved.saves)} times`} by its node`],
		...Object.entries(metadata).map(([key, value]) => [element("code", {}, key), value]),
	];
	return [heading("Placement"),
		table(["Node", "Role", "State", "Restarts", "Epoch"], instances.map((each) =>
			({ cells: [link("cluster", { id }, each.node), each.role.toLowerCase(), each.state.toLowerCase(), count(each.restarts), each.epoch] }))),
		element("dl", {}, facts.filter(([, value]) => value).flatMap(([name, value]) => [element("dt", {}, name), element("dd", {}, value)])),
		element("ol", { className: "steps" }, history.map((event) => element("li", {},
				element("time", { dateTime: new Date(event.time).toISOString() }, time(event.time)), describe({ ...event, process: id })))),
		others.length > 0 ? moveChoice(() => hub, id, others) : null];
}
