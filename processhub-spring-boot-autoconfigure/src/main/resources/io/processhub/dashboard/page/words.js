// What happened, in plain words

const number = new Intl.NumberFormat("en");
const clock = new Intl.DateTimeFormat(undefined, { timeStyle: "medium" });
const calendar = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });

let ahead = 0;

/** Takes the time of the node, for the clock here may be another. */
export const setClock = (millis) => { ahead = millis - Date.now(); };

export const age = (millis) => Date.now() + ahead - millis;

export const count = (value) => number.format(value);

export const time = (millis) => (Math.abs(age(millis)) < 12 * 3_600_000 ? clock : calendar).format(millis);

export function processes(value) {
	return value === 1 ? "1 process" : `${count(value)} processes`;
}

/** Returns the name and the key of the task to which a process id or type belongs, or null if it is not that of a task queue. */
export function taskOf(id) {
	const [, name, key = ""] = /^processhub\.task:([^:]+)(?::(.*))?$/.exec(id) ?? [];
	return name ? { name, key } : null;
}

/** Returns the text for a process id or type, which names the task in the case of a task queue. */
export function displayName(id) {
	const task = taskOf(id);
	return task ? `task ${task.name}${task.key ? ` (${task.key})` : ""}` : id;
}

export function period(millis) {
	const [size, unit] = [[86_400_000, "d"], [3_600_000, "h"], [60_000, "min"]].find(([each]) => millis >= 2 * each) ?? [1000, "s"];
	return `${count(Math.floor(millis / size))} ${unit}`;
}

/** Returns a duration in its two largest units. */
export function elapsed(millis) {
	if (millis < 60_000) {
		return millis < 1000 ? `${Math.round(millis)} ms` : `${Number((millis / 1000).toFixed(1))} s`;
	}
	const [[large, largeUnit], [small, smallUnit]] = [[86_400_000, "d"], [3_600_000, "h"], [60_000, "min"], [1000, "s"]].filter(([size]) => millis >= size);
	const rest = Math.floor(millis % large / small);
	return `${count(Math.floor(millis / large))} ${largeUnit}${rest > 0 ? ` ${rest} ${smallUnit}` : ""}`;
}

export const simpleName = (className) => className.replace(/^.*[.$]/, "");

export function ago(then) {
	const seconds = Math.max(0, Math.round(age(then) / 1000));
	if (seconds < 60) {
		return seconds < 5 ? "just now" : `${seconds} s ago`;
	}
	const minutes = Math.round(seconds / 60);
	return minutes < 120 ? `${minutes} min ago` : `${Math.round(minutes / 60)} h ago`;
}

function lost({ process, count: all, withoutState }) {
	if (!withoutState) {
		return "";
	}
	return process ? " with its state" : ` with ${withoutState === all ? "their states" : `the states of ${count(withoutState)}`}`;
}

/** Says what happened, to one process or to many. */
export function describe(event) {
	const what = event.process ? displayName(event.process) : processes(event.count);
	switch (event.kind) {
		case "NODE_JOINED": return `${event.node} joined`;
		case "NODE_LEFT": return `${event.node} handed over its processes and left`;
		case "NODE_LOST": return `${event.node} was lost: killed, hanging or cut off`;
		case "TAKEN_OVER": return `${what} taken over by ${event.node}: ${event.from} was lost${lost(event)}`;
		case "HANDED_OVER": return `${what} handed over to ${event.node}: ${event.from} was leaving`;
		case "REBALANCED": return `${what} moved from ${event.from} to ${event.node} to rebalance the hub`;
		case "RESTARTED": return `${what} restarted on ${event.node} after a crash or a normal end`;
		case "FAILED": return `${what} given up on ${event.node}: too many crashes`;
		default: return `${event.kind}: ${what} on ${event.node}`;
	}
}
