// The first page: whether anything is wrong in the whole hub, and where

import { act } from "./actions.js";
import { link, processLink } from "./address.js";
import { amount, duration, fill, heading, ownFrame, quiet, stackTrace, table } from "./cards.js";
import { bars } from "./charts.js";
import { byId, element, read } from "./elements.js";
import { ago, count, period, taskOf } from "./words.js";

const REFRESH_MILLIS = 2000;
const SHOWN_METHODS = 10;
const NODE_STATUS = { up: "up", unresponsive: "does not respond", suspected: "suspected" };

const bytes = (value) => value >= 2 ** 20 ? `${amount(value / 2 ** 20)} MB` : `${amount(value / 1024)} KB`;
const keyOf = ({ type, method }) => `${type} ${method}`;
const breakable = (name) => name.split(/(?<=\.)/).flatMap((part) => [part, element("wbr", {})]);
const subject = ({ type, method }) => taskOf(type) ? [element("strong", {}, processLink(type))]
	: [element("strong", {}, type), method ? [" ", element("code", {}, breakable(method))] : []].flat();
const figure = (text, chart) => element("span", { className: "figure" }, element("span", {}, text), chart);
const gauge = (value, max, text) => [element("meter", { max, high: 0.8 * max, low: 0.4 * max, optimum: 0, value }), text];

export class Overview {

	#hub;
	#openProcess;
	#isWritable;
	#timer = null;
	#request = 0;
	#allMethods = false;
	#opened = new Map();

	constructor(hub, openProcess, isWritable) {
		this.#hub = hub;
		this.#openProcess = openProcess;
		this.#isWritable = isWritable;
	}

	/** Starts or ends the polling, so that no node collects figures that nobody sees. */
	show(shown) {
		clearTimeout(this.#timer);
		this.#request++;
		if (shown && !document.hidden) {
			this.#refresh(this.#request);
		}
	}

	async #refresh(request) {
		const report = await read("load-report", { hub: this.#hub() }).then(JSON.parse).catch((error) => error);
		if (request !== this.#request) {
			return;
		}
		this.#timer = setTimeout(() => this.#refresh(request), REFRESH_MILLIS);
		byId("overview").classList.toggle("outdated", report instanceof Error);
		if (report instanceof Error) {
			this.#verdict("unknown", `No current figures. ${report.message}`, []);
		}
		else {
			this.#render(report);
		}
	}

	#render({ problems, methods, handlers, mailboxes, nodes, messages, tasks = [], intervalSeconds }) {
		const severities = new Map(problems.filter(({ method }) => method).map((problem) => [keyOf(problem), problem.severity]));
		const replied = nodes.filter(({ status }) => status === "up").length;
		const rate = methods.reduce((sum, { callsPerSecond }) => sum + callsPerSecond, 0);
		const scope = `${replied === nodes.length ? "" : `${replied} of `}${nodes.length === 1 ? "1 node" : `${nodes.length} nodes`}`;
		this.#verdict(problems[0]?.severity ?? "fine",
				problems.length > 0 ? `${problems.length} ${problems.length === 1 ? "problem" : "problems"}` : `No problems on ${scope}, at ${amount(rate)} messages per second`,
				problems);
		fill("methods", methods.length > 0 && this.#methods(methods, severities, intervalSeconds));
		fill("task-summary", tasks.length > 0 && taskBacklogs(tasks, methods, intervalSeconds));
		fill("handlers", handlers.length > 0 && this.#handlers(handlers, severities));
		fill("mailboxes", mailboxes.length > 0 && this.#mailboxes(mailboxes));
		fill("load", load(nodes));
		fill("backlog", messages && this.#backlog(messages));
	}

	#verdict(severity, title, problems) {
		const verdict = byId("verdict");
		verdict.className = severity;
		if (verdict.firstElementChild.textContent !== title) {
			verdict.firstElementChild.textContent = title;
		}
		verdict.lastElementChild.replaceChildren(...problems.map((problem) => element("li", { className: problem.severity },
				element("p", { className: "subject" }, element("span", { className: "unseen" }, `${problem.severity}: `),
						problem.type ? subject(problem) : element("strong", {}, problem.node ?? `Hub ${this.#hub()}`)),
				element("p", {}, problem.text))));
	}

	#methods(methods, severities, seconds) {
		const rank = (method) => ({ critical: 2, warning: 1 })[severities.get(keyOf(method))] ?? 0;
		const sorted = methods.toSorted((one, other) => rank(other) - rank(one) || other.callsPerSecond - one.callsPerSecond);
		const row = (method) => {
			const latency = (name) => figure(method.handled > 0 ? duration(method[name]) : "–", bars(method.history[name], "time", duration));
			const failures = (name) => figure(method[name] > 0 ? element("b", { className: "error" }, count(method[name])) : quiet("0"),
					bars(method.history[name], "failures", (most) => `${count(most)} in ${seconds} s`));
			return { className: severities.get(keyOf(method)), cells: [subject(method),
				figure(amount(method.callsPerSecond), bars(method.history.handled, "rate", (most) => `${amount(most / seconds)} per second`)),
				latency("p50Millis"), latency("p99Millis"), failures("errors"), failures("timeouts"), failures("rejections")] };
		};
		const toggle = () => {
			this.#allMethods = !this.#allMethods;
			this.show(true);
		};
		return [heading("Methods", "Figures of the last minute and charts of the last five, on all nodes"),
			table(["Type and method", "Calls per second", "p50", "p99", "Errors", "Timeouts", "Refused"],
					(this.#allMethods ? sorted : sorted.slice(0, SHOWN_METHODS)).map(row)),
			methods.length > SHOWN_METHODS ? element("button", { type: "button", className: "action", "data-key": "all", onclick: toggle },
					this.#allMethods ? "Show fewer" : `Show all ${count(methods.length)}`) : null];
	}

	#handlers(handlers, severities) {
		return [heading("Slowest running handlers"), handlers.map((handler, index) => {
			const key = `${keyOf(handler)} ${handler.node}`;
			const open = this.#opened.get(key) ?? (index === 0 && severities.has(keyOf(handler)));
			return element("details", { open },
					element("summary", { "data-key": key, onclick: ({ currentTarget }) => this.#opened.set(key, !currentTarget.parentElement.open) },
							element("b", {}, duration(handler.millis)), " ", subject(handler), " ",
							quiet(`on ${handler.node}${handler.count > 1 ? `, with ${count(handler.count - 1)} more` : ""}`)),
					element("p", {}, this.#process(handler.process), " ",
							quiet(handler.thread ? `on thread ${handler.thread}` : "waits for the future that it has returned")),
					ownFrame(handler.stack), stackTrace(handler.stack));
		})].flat();
	}

	#mailboxes(mailboxes) {
		return [heading("Deepest mailboxes"), table(["Process", "Type", "Node", "Waiting", "Size"], mailboxes.map((mailbox) =>
			({ cells: [this.#process(mailbox.process), mailbox.type, mailbox.node, count(mailbox.depth), bytes(mailbox.bytes)] })))];
	}

	#process(id) {
		return element("button", { type: "button", className: "link", "data-key": id, onclick: () => this.#openProcess(id) }, id);
	}

	#backlog(messages) {
		const counts = ["waiting", "retrying", "stuck", "dead"].map((status) => element("li", { className: messages[status] > 0 ? status : "" },
				element("b", {}, count(messages[status])), ` ${status}`));
		const row = (group) => ({ cells: [group.status === "dead" ? link("letters", { message: group.message, exception: group.exception }, "dead")
			: link("messages", { status: group.status }, group.status), element("code", {}, group.message), count(group.count),
			[element("code", {}, group.exception), element("p", { className: "example quiet" }, group.oldest.error?.slice(group.exception.length).replace(/^:? /, "") ?? "")],
			[processLink(group.oldest.process), " ", quiet(ago(Date.parse(group.oldest.sentAt)))], this.#retry(group)] });
		return [heading("Durable messages", messages.complete ? null : "Not all have been counted"), element("ul", { className: "counts" }, counts),
			messages.groups.length > 0 ? table(["Status", "Message", "Count", "Error", "Oldest", ""], messages.groups.map(row)) : null];
	}

	#retry({ status, message, exception, count: size }) {
		if (!this.#isWritable() || !["dead", "retrying"].includes(status)) {
			return null;
		}
		const onclick = () => confirm(`Deliver all ${status} ${message} messages that failed with ${exception} now?`)
			&& act("retry-messages", { hub: this.#hub(), status, message, exception }).then(() => this.show(!byId("overview").hidden));
		return element("button", { type: "button", className: "action", "data-key": `${status} ${message} ${exception}`, onclick }, `Retry ${count(size)}`);
	}

}

function taskBacklogs(tasks, methods, seconds) {
	const row = (task) => {
		const size = (status) => task.capped.includes(status) ? `${count(task[status])}+` : (task[status] > 0 ? count(task[status]) : quiet("0"));
		const handled = methods.find(({ type }) => type === task.type)?.history.handled;
		return { className: task.dead > 0 ? "critical" : (task.stalled || task.hung > 0 ? "warning" : ""), cells: [
			[element("strong", {}, link("tasks", { task: task.name }, task.name)), task.stalled ? " (stalled)" : null, task.paused ? " (paused)" : null],
			...["waiting", "delayed", "retrying", "dead"].map(size), task.waiting > 0 ? period(task.oldestAgeMillis) : "–",
			figure(amount(task.attemptsPerSecond), handled ? bars(handled, "rate", (most) => `${amount(most / seconds)} per second`) : null)] };
	};
	return [heading("Tasks", "Counted every ten seconds. Waiting tasks include the running ones"),
		table(["Task", "Waiting", "Delayed", "Retrying", "Dead", "Oldest waiting", "Attempts per second"], tasks.map(row))];
}

function load(nodes) {
	const row = (node) => node.status !== "up"
		? { className: "critical", cells: [element("strong", {}, node.name), NODE_STATUS[node.status], "", "", "", "", ""] }
		: { cells: [element("strong", {}, node.name), NODE_STATUS.up,
			[...(node.workerThreads ? gauge(node.busyThreads, node.workerThreads, `${node.busyThreads} of ${node.workerThreads}`) : [count(node.busyThreads)]), " ",
				quiet(node.types.filter(({ busyThreads }) => busyThreads > 1).map(({ type, busyThreads }) => `${type} ${busyThreads}`).join(", "))],
			count(node.waitingMessages), gauge(node.memoryUsed, node.memoryLimit, `${bytes(node.memoryUsed)} of ${bytes(node.memoryLimit)}`),
			node.processMemoryLimit
				? gauge(node.processMemoryUsed, node.processMemoryLimit, `${bytes(node.processMemoryUsed)} of ${bytes(node.processMemoryLimit)}`)
				: bytes(node.processMemoryUsed),
			duration(node.storeLagMillis)] };
	return [heading("Nodes"), table(["Node", "Status", "Busy threads", "Waiting messages", "Memory for messages", "Memory for processes", "Database lag"], nodes.map(row))];
}
