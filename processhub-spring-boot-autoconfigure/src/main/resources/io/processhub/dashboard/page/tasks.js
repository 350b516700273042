// The backlog and the running attempts of all tasks, or of one task together with its queued messages

import { act } from "./actions.js";
import { link, processLink } from "./address.js";
import { amount, duration, fill, ownFrame, quiet, stackTrace, table } from "./cards.js";
import { byId, element, read } from "./elements.js";
import { ago, count, period, time } from "./words.js";

const REFRESH_MILLIS = 2000;

const mark = (status) => element("span", { className: `pill task-status is-${status}` }, status);
const button = (text, label, key, onclick) => element("button", { type: "button", className: "action", "aria-label": label, "data-key": key, onclick }, text);

export class TaskPage {

	#hub;
	#writable;
	#selected = "";
	#timer = null;
	#request = 0;
	#expanded = new Map();

	constructor(hub, writable) {
		this.#hub = hub;
		this.#writable = writable;
	}

	open({ task = "" }) {
		this.#selected = task;
		this.#expanded.clear();
		warn("");
		byId("task-cards").replaceChildren(quiet("Loading…"));
		this.#refresh();
	}

	close() {
		clearTimeout(this.#timer);
		this.#request++;
	}

	async #refresh() {
		this.close();
		const request = this.#request;
		const report = document.hidden ? null : await read("task-report", { hub: this.#hub(), id: this.#selected }).then(JSON.parse).catch((error) => error);
		if (request !== this.#request) {
			return;
		}
		this.#timer = setTimeout(() => this.#refresh(), REFRESH_MILLIS);
		byId("tasks").classList.toggle("outdated", report instanceof Error);
		if (report instanceof Error) {
			warn(`No current figures. ${report.message}`);
		}
		else if (report) {
			this.#render(report);
		}
	}

	#render({ tasks, warnings }) {
		const none = this.#selected ? `This hub has no task “${this.#selected}”.` : "This hub has no @HubTask methods.";
		warn(warnings.join(" "));
		fill("task-cards", [this.#selected ? element("p", {}, link("tasks", {}, "All tasks")) : null, ...tasks.map((task) => this.#card(task)),
			quiet(tasks.length > 0 ? "The backlog is counted every ten seconds. Waiting tasks include the running ones." : none)]);
	}

	#card(task) {
		const { name, paused, running, attempts, queued = [] } = task;
		const change = paused ? "Resume" : "Pause";
		return element("section", { className: "card", "data-task": name, "aria-label": `Task ${name}` },
				element("div", { className: "task-title" }, element("h2", {}, this.#selected ? name : link("tasks", { task: name }, name)),
						["paused", "stalled"].filter((status) => task[status]).map(mark),
						this.#writable ? button(change, `${change} ${name}`, `pause ${name}`, () => this.#act(paused ? "resume-task" : "pause-task", name)) : null),
				figures(task),
				attempts.length > 0 ? [element("h3", {}, running > attempts.length ? `The ${attempts.length} oldest running attempts` : "Running attempts"),
					table(["Duration", "Node", "Requester", "Message", "Attempt", "Stack", ""], attempts.map((attempt, index) => this.#attempt(name, attempt, index)))] : null,
				queued.length > 0 ? [element("h3", {}, "First queued tasks"),
					table(["Status", "Requester", "Message", "Submitted", "Due", "Failed attempts", "Last error", ""], queued.map((each) => this.#queued(name, each)))] : null);
	}

	#attempt(name, attempt, index) {
		const { id, millis, node, status, stack, thread } = attempt;
		const key = `${id} ${attempt.attempt} ${node}`;
		const trace = !thread ? quiet(millis < 200 ? "has just begun" : "waits without a thread") : [ownFrame(stack),
			element("details", { open: this.#expanded.get(key) ?? (index === 0 && status === "hung") },
					element("summary", { "data-key": key, onclick: ({ currentTarget }) => this.#expanded.set(key, !currentTarget.parentElement.open) }, `Thread ${thread}`),
					stackTrace(stack))];
		return { cells: [[element("b", {}, millis < 10_000 ? duration(millis) : period(millis)), " ", status === "running" ? null : mark(status)], node,
			requester(attempt), message(attempt), count(attempt.attempt), trace,
			["running", "hung"].includes(status) ? this.#cancel(name, id) : null] };
	}

	#queued(name, task) {
		const due = Date.parse(task.dueAt);
		return { cells: [task.status, requester(task), message(task), ago(Date.parse(task.sentAt)), due ? time(due) : null, count(task.attempts),
			task.error ? element("p", { className: "error" }, task.error) : null, this.#cancel(name, task.id)] };
	}

	#cancel(name, id) {
		const question = `Cancel the task ${name} (message ${id})? The task is interrupted and deleted, and its request fails. This cannot be undone.`;
		return this.#writable ? button("Cancel", `Cancel task ${id}`, `cancel ${id}`, () => confirm(question) && this.#act("drop-message", id)) : null;
	}

	async #act(action, id) {
		await act(action, { hub: this.#hub(), id });
		if (!byId("tasks").hidden) {
			this.#refresh();
		}
	}

}

const requester = (task) => task.requester ? processLink(task.requester) : quiet("none");
const message = ({ id, key }) => [id, key ? element("p", { className: "quiet" }, `key ${key}`) : null];

function figures(task) {
	const figure = (value, label, className = "") => element("li", { className }, element("b", {}, value), ` ${label}`);
	const size = (status) => status in task ? figure(count(task[status]) + (task.capped?.includes(status) ? "+" : ""), status, task[status] > 0 ? status : "") : null;
	return element("ul", { className: "counts" }, ["running", "hung", "waiting", "delayed", "retrying", "dead"].map(size),
			task.waiting > 0 ? figure(period(task.oldestAgeMillis), "oldest waiting") : null,
			task.retrying > 0 ? figure(period(task.oldestRetryingAgeMillis), "oldest retrying") : null,
			"attemptsPerSecond" in task ? figure(amount(task.attemptsPerSecond), "attempts per second") : null);
}

function warn(text) {
	const warnings = byId("task-warnings");
	warnings.hidden = text === "";
	if (warnings.textContent !== text) {
		warnings.textContent = text;
	}
}
