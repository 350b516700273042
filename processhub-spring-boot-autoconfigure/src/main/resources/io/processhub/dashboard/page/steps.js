// Groups the entries of a journal into the steps of a timeline, and maps their times to positions

import { displayName, simpleName } from "./words.js";

const SHORTEST_WAIT_MILLIS = 1000;
const SHORTEST_SHORTENED_MILLIS = 30_000;
const SYMBOLS = { reminder: "◷", cancellation: "✕", completion: "✓", operator: "✎", stop: "■" };
/** The failures that can end a request during an attempt, which then has no entry. */
const INTERRUPTIONS = ["cancelled", "timeout", "unknown"];

export const hasFailed = ({ kind, outcome }) => kind === "failure" || ["failed", "rolled-back"].includes(outcome);

const join = (...parts) => parts.filter(Boolean).join(" · ");
const lastError = (entries) => simpleName(entries.findLast(({ errorType }) => errorType)?.errorType ?? "");

/** Returns one step for each handler, request and idle period. The entries are given oldest first. */
export function stepsOf(entries, { requests, time }) {
	const groups = new Map();
	for (const entry of entries) {
		const key = (entry.kind !== "operator" && entry.requestId) || entry.sequence;
		const start = Date.parse(entry.time);
		groups.set(key, [...groups.get(key) ?? [], { ...entry, start, end: start + entry.durationMillis }]);
	}
	const stops = entries.filter(({ kind }) => kind === "stop");
	const steps = [];
	let busyUntil = null;
	for (const [key, group] of groups) {
		const stop = stops.find((each) => BigInt(each.sequence) > BigInt(group[0].sequence));
		const step = key === group[0].requestId ? requestStep(group, requests.find(({ id }) => id === key), Date.parse(time), stop) : singleStep(group[0]);
		const start = Math.min(...step.bars.map((bar) => bar.start));
		const end = Math.max(...step.bars.map((bar) => bar.end));
		if (busyUntil !== null && start - busyUntil >= SHORTEST_WAIT_MILLIS) {
			steps.push({ status: "queued", symbol: "…", title: "Waited", note: `until ${step.title}`, start: busyUntil, end: start, entries: [],
				bars: [{ kind: "queued", text: "Idle", start: busyUntil, end: start }] });
		}
		steps.push({ ...step, key, start, end, entries: group });
		busyUntil = Math.max(busyUntil ?? end, end);
	}
	return steps;
}

function barOf(entry) {
	const { kind, name, attempt, outcome, start, end } = entry;
	const success = ["attempt", "completion"].includes(kind) ? "done" : "handler";
	return { kind: hasFailed(entry) ? "dead" : (outcome === "unknown" ? "unknown" : success), start, end, label: kind === "attempt" ? attempt : null,
		text: join(kind === "attempt" ? `Attempt ${attempt ?? ""}` : name, lastError([entry])) };
}

function singleStep(entry) {
	const { kind, name, requestName, outcome, sender } = entry;
	const bar = barOf(entry);
	return { status: bar.kind, symbol: hasFailed(entry) ? "!" : SYMBOLS[kind] ?? "→", title: kind === "completion" ? "Completed" : requestName ?? (name || kind), bars: [bar],
		note: join({ completion: name, stop: "end of the state" }[kind] ?? kind, outcome !== "succeeded" && outcome.replace("-", " "), lastError([entry]), sender && `from ${displayName(sender).replace(/^node:/, "")}`) };
}

function requestStep(entries, open, now, stop) {
	const bars = [];
	let previous = null;
	const waitUntil = (end, isRetry) => bars.push({ kind: isRetry ? "retrying" : "queued", text: isRetry ? "Waiting for a retry" : "Waiting",
		start: previous.end, end: Math.max(end, previous.end) });
	const unrecordedUntil = (end) => end > previous.end && bars.push({ kind: "unrecorded", text: "Waiting or running", start: previous.end, end });
	for (const entry of entries.toSorted((one, other) => one.start - other.start)) {
		if (previous && entry.kind === "failure" && INTERRUPTIONS.includes(entry.errorType)) {
			unrecordedUntil(entry.start);
		}
		else if (previous) {
			waitUntil(entry.start, previous.kind === "attempt" && hasFailed(previous));
		}
		bars.push(entry.kind === "request" ? { kind: "queued", text: "Sent", start: entry.start, end: entry.end } : barOf(entry));
		// A timeout can be reported in the middle of an attempt
		previous = previous?.end > entry.end ? previous : entry;
	}
	if (open) {
		const { status, attempts, runningMillis = 0 } = open.message ?? {};
		waitUntil(now - runningMillis, status === "retrying" || (status === "running" && attempts > 0));
		if (status === "running") {
			bars.push({ kind: "running", text: "Running", label: attempts + 1, start: now - runningMillis, end: now });
		}
	}
	const attempts = Math.max(0, ...entries.filter(({ kind }) => kind === "attempt").map(({ attempt = 1 }) => attempt));
	const last = entries.findLast(({ kind, outcome }) => kind === "reply" || kind === "failure" || (kind === "attempt" && outcome === "succeeded"));
	if (stop && !last && !open) {
		unrecordedUntil(Date.parse(stop.time));
	}
	const unfinished = ["queued", "→", stop ? `open at the ${stop.name}` : "no outcome"];
	const ended = last ? (hasFailed(last) ? ["dead", "!", "failed"] : ["done", "✓"]) : unfinished;
	const [status, symbol, word] = open ? [open.message?.status ?? "queued", "↻", open.message?.status ?? "open"] : ended;
	const [{ name, recipient }] = entries;
	return { status, symbol, bars, title: name,
		note: join(word, attempts > 1 && `${attempts} attempts`, lastError(entries) || (recipient && displayName(recipient))) };
}

/** Returns a linear scale, in which the periods are shortened that would dwarf all others. Positions range from 0 to 1. */
export function timeScale(steps) {
	const times = [...new Set(steps.flatMap(({ bars }) => bars.flatMap(({ start, end }) => [start, end])))].sort((one, other) => one - other);
	const gaps = times.slice(1).map((time, index) => time - times[index]);
	let limit = Infinity;
	let shorter = 0;
	for (const gap of gaps.toSorted((one, other) => one - other)) {
		if (gap > Math.max(SHORTEST_SHORTENED_MILLIS, 4 * shorter)) {
			limit = gap;
			break;
		}
		shorter += gap;
	}
	const offsets = [0];
	gaps.forEach((gap) => offsets.push(offsets.at(-1) + (gap < limit ? gap : Math.max(shorter / 3, SHORTEST_WAIT_MILLIS))));
	const positions = offsets.map((offset) => offset / (offsets.at(-1) || 1));
	return { start: times[0], positionOf: (time) => interpolate(times, positions, time), timeAt: (position) => interpolate(positions, times, position),
		shortened: gaps.flatMap((gap, index) => gap < limit ? [] : [positions.slice(index, index + 2)]) };
}

function interpolate(from, to, value) {
	const index = from.findIndex((each) => each >= value);
	return index <= 0 ? to.at(index) : to[index] - (to[index] - to[index - 1]) * (from[index] - value) / (from[index] - from[index - 1]);
}
