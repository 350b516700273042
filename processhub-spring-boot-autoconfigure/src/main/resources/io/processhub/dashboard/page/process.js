// The page of one process id, whether its process is active, passivated or deleted

import { fill, heading, quiet } from "./cards.js";
import { ask, byId, element, read } from "./elements.js";
import { handler, messages, reminders, requests } from "./pending.js";
import { placement } from "./placement.js";
import { Timeline } from "./timeline.js";
import { ago, count, displayName, simpleName } from "./words.js";

const REFRESH_MILLIS = 2000;
const SHOWN_CHARACTERS = 200_000;
const STATUS = {
	active: (node) => `Runs on ${node}`,
	passivated: (node) => `Passivated, last active on ${node}`,
	failed: (node) => `Failed permanently on ${node}: the process crashed more often than allowed, and can be started again`,
	waiting: (node) => `Waits for ${node}, without which the process cannot run`,
	unassigned: (node) => `Stored, but not running: the process is starting, or awaits its failover from ${node}`,
	unreachable: (node) => `Assigned to ${node}, which cannot be reached`,
	absent: () => "No process has this id",
	unknown: () => "Not active",
};

export class ProcessPage {

	#hub;
	#showStates;
	#targets;
	#generation = 0;
	#timeline = null;
	#rendered = new Map();

	/** Takes a supplier of the hub, whether state may be shown, and a supplier of the nodes to which a process can be moved. */
	constructor(hub, showStates, targets) {
		this.#hub = hub;
		this.#showStates = showStates;
		this.#targets = targets;
	}

	open({ id = "" }) {
		const query = { hub: this.#hub(), id };
		document.title = `${id} · ProcessHub`;
		byId("process-title").textContent = displayName(id);
		byId("process-title").focus();
		byId("process-status").replaceChildren(quiet("Loading…"));
		this.#timeline = new Timeline(query);
		this.#poll(query, this.#generation);
	}

	close() {
		this.#generation++;
		this.#timeline.close();
		this.#rendered.clear();
		document.title = "ProcessHub";
		byId("process").querySelectorAll(".card, #process-warnings").forEach((card) => {
			card.hidden = true;
			card.replaceChildren();
		});
	}

	async #poll(query, generation) {
		const isCurrent = () => generation === this.#generation;
		while (isCurrent()) {
			const start = performance.now();
			if (!document.hidden) {
				await this.#refresh(query, isCurrent).catch(({ message }) => isCurrent() && this.#warn([`This page is not current. ${message}`]));
			}
			// An expensive page is refreshed less often, to spare the database
			await new Promise((resume) => setTimeout(resume, REFRESH_MILLIS + Math.min(8000, 5 * (performance.now() - start))));
		}
	}

	async #refresh(query, isCurrent) {
		const report = JSON.parse(await read("process-report", query));
		if (!isCurrent()) {
			return;
		}
		this.#warn(report.warnings);
		fill("process-status", status(report));
		fill("process-handler", handler(report));
		fill("process-requests", requests(report));
		fill("process-messages", messages(report));
		fill("process-reminders", reminders(report));
		this.#update("process-result", report.result, result);
		const update = (id, render) => (data) => isCurrent() && this.#update(id, data, render);
		await Promise.all([this.#timeline.refresh(report),
			this.#readState(query, report).then(update("process-state", state)),
			this.#readPlacement(query, report).then(update("process-placement", (process) => placement(query.hub, process)))]);
	}

	async #readState(query, { status, stored }) {
		if (!stored) {
			return status === "active" && { note: "State and reminders are shown only when they can be read from the process store." };
		}
		return this.#showStates ? read("stored-state", query).then((json) => ({ json }), ({ message }) => ({ note: message }))
			: { note: "The state is hidden. To show it, set processhub.show-states to true." };
	}

	async #readPlacement(query, { status }) {
		const process = ["active", "failed", "waiting", "unreachable"].includes(status) && await ask("process", query);
		return process && { ...process, targets: this.#targets() };
	}

	#warn(warnings) {
		this.#update("process-warnings", warnings.length > 0 && warnings, () => warnings.map((text) => element("p", {}, text)));
	}

	/** Renders a card only if its data has changed, which preserves scroll positions and open menus. */
	#update(id, data, render) {
		const json = JSON.stringify(data);
		if (json !== this.#rendered.get(id)) {
			this.#rendered.set(id, json);
			byId(id).hidden = !data;
			byId(id).replaceChildren(...(data ? render(data) : []).filter((child) => child !== null));
		}
	}

}

function status({ status, node = "another node", type, tag, changedAt, result }) {
	const facts = [type && `Type ${displayName(type)}`, tag && `tag ${tag}`, changedAt && `last written ${ago(Date.parse(changedAt))}`];
	return [result ? element("span", { className: `pill ${result.failed ? "dead" : "done"}` }, result.failed ? "completed exceptionally" : "completed") : null,
		element("p", { className: `now ${status}` }, STATUS[status](node)), quiet(facts.filter(Boolean).join(" · "))];
}

const code = (text) => element("pre", { tabIndex: 0 }, text);

const state = ({ json, note }) => [heading("State", json && "As last saved"), json ? code(indent(json)) : quiet(note)];

const result = ({ failed, type, content }) => [heading("Result", type && simpleName(type)),
	content === undefined ? quiet("The content is hidden, like the state.") : code(failed ? content : indent(content || "null"))];

/** Lays JSON out without parsing it, which would round numbers and reorder keys. */
function indent(json) {
	if (json.length > SHOWN_CHARACTERS) {
		return `The first ${count(SHOWN_CHARACTERS)} of ${count(json.length)} characters:\n\n${json.slice(0, SHOWN_CHARACTERS)}`;
	}
	let depth = 0;
	const line = (step) => "\n".padEnd(1 + 2 * (depth += step));
	return json.replace(/"(?:[^"\\]|\\.)*"|\{}|\[]|[{}[\],:]/g, (token) => {
		switch (token) {
			case "{": case "[": return token + line(1);
			case "}": case "]": return line(-1) + token;
			case ",": return token + line(0);
			case ":": return ": ";
			default: return token;
		}
	});
}
