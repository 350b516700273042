// One process: where it is, why it is there, and what is known of it

import { moveChoice } from "./actions.js";
import { ask, byId, element } from "./elements.js";
import { OpenRequests } from "./requests.js";
import { ago, count, describe, time } from "./words.js";

const panel = byId("details");
const states = { RUNNING: "running", FAILED: "failed", WAITING: "waiting" };
const policies = {
	PERMANENT: "always", TRANSIENT: "after a crash only", TEMPORARY: "never",
};

export class Details {

	#opener = null;
	#process = null;
	#shown = "";
	#requests = new OpenRequests();

	#onOpen;
	#onShow;
	#targets;

	/** Takes what is told when another process is looked at, or none, what is told all that is known of it, and what gives the nodes that it can be moved to. */
	constructor(onOpen, onShow, targets) {
		this.#targets = targets;
		this.#onOpen = onOpen;
		this.#onShow = onShow;
		panel.addEventListener("keydown", (event) => {
			if (event.key === "Escape") {
				this.close();
			}
		});
	}

	get process() {
		return this.#process;
	}

	async open(hub, id) {
		if (panel.hidden) {
			this.#opener = document.activeElement;
		}
		this.#process = id;
		this.#requests.watch(hub, id);
		this.#onOpen();
		await this.refresh(hub);
		panel.focus();
	}

	async refresh(hub) {
		const id = this.#process;
		if (id === null) {
			return;
		}
		const process = await ask("process", { hub, id });
		if (id !== this.#process) {
			return;
		}
		this.#onShow(process);
		const answer = JSON.stringify([id, process, this.#targets()]);
		if (panel.hidden || answer !== this.#shown) {
			this.#shown = answer;
			const focused = panel.contains(document.activeElement);
			panel.replaceChildren(...this.#show(hub, id, process));
			panel.hidden = false;
			if (focused) {
				panel.focus();
			}
		}
	}

	close() {
		if (!panel.hidden) {
			panel.hidden = true;
			this.#process = null;
			this.#requests.stop();
			this.#onOpen();
			this.#onShow(null);
			this.#opener?.focus();
		}
	}

	#show(hub, id, process) {
		const close = element("button", { type: "button", className: "close", "aria-label": "Close", onclick: () => this.close() }, "✕");
		const title = element("h2", { id: "details-title" }, id);
		if (!process) {
			return [close, title, element("p", {}, "There is no such process any more, it is passivated, or this node does not answer."), this.#requests.section];
		}
		const [first] = process.instances;
		const [latest] = process.history;
		const targets = first.state === "RUNNING" ? this.#targets().filter((node) => node.id !== first.nodeId) : [];
		return [
			close, title,
			element("p", { className: `now ${states[first.state]}` }, this.#now(first)),
			latest ? element("p", { className: "why" }, this.#step(latest)) : null,
			this.#facts([
				["Type", process.type],
				["Tag", process.tag],
				["Restarted", process.restart && policies[process.restart]],
				["Shutdown timeout", process.shutdownTimeout && `${count(process.shutdownTimeout / 1000)} s`],
				["Argument", process.argumentType && `a ${process.argumentType}`],
				["Saved state", process.saved && this.#saved(process.saved)],
				...Object.entries(process.metadata).map(([key, value]) => [key, value, "metadata"]),
			]),
			this.#requests.section,
			element("h3", {}, process.instances.length === 1 ? "Instance" : "Instances"),
			this.#instances(process.instances),
			targets.length > 0 ? moveChoice(() => hub, id, targets) : null,
			element("h3", {}, "History"),
			process.history.length === 0 ? element("p", { className: "quiet" }, "It has not moved or been restarted recently.") : null,
			element("ol", { className: "steps" }, process.history.map((step) => element("li", {},
					element("time", { dateTime: new Date(step.time).toISOString() }, time(step.time)), this.#step(step)))),
		].filter((part) => part !== null);
	}

	#saved({ size, time, saves }) {
		return `${count(size)} bytes, ${ago(time)}; saved ${saves === 1 ? "once" : `${count(saves)} times`} by this node`;
	}

	/** Says what happened, without the id. */
	#step(event) {
		const text = describe({ ...event, process: "" }).trim();
		return text[0].toUpperCase() + text.slice(1);
	}

	#now(instance) {
		switch (instance.state) {
			case "FAILED": return `Given up on ${instance.node}: it crashed more often than allowed. It can be started again.`;
			case "WAITING": return `Waits for ${instance.node}, the only node that it may run on.`;
			default: return `Runs on ${instance.node}`;
		}
	}

	#facts(facts) {
		return element("dl", {}, facts.filter(([, value]) => value).flatMap(([name, value, kind]) => [
			element("dt", { className: kind ?? "" }, name), element("dd", {}, value)]));
	}

	#instances(instances) {
		const row = (kind, cells) => element("tr", {}, cells.map((cell) => element(kind, {}, cell)));
		return element("table", {},
				element("thead", {}, row("th", ["Node", "Role", "State", "Restarts", "Epoch"])),
				element("tbody", {}, instances.map((each) => row("td", [each.node, each.role.toLowerCase(),
						states[each.state], count(each.restarts), each.epoch]))));
	}

}
