// The cards for the unfinished work of a process: its running handler, open requests, messages and reminders

import { link, processLink } from "./address.js";
import { heading, ownFrame, quiet, stackTrace, table } from "./cards.js";
import { element } from "./elements.js";
import { count, elapsed, time } from "./words.js";

const SHOWN_REQUESTS = 20;
const BY_URGENCY = ["dead", "stuck", "paused", "retrying", "running", "waiting", "delayed", undefined];

const pill = (status, text = status) => element("span", { className: `pill ${status}` }, text);
const paragraph = (className, ...content) => element("p", { className }, ...content);

function due(instant, now) {
	const millis = Date.parse(instant);
	const remaining = millis - Date.parse(now);
	return Number.isNaN(millis) ? instant : `${time(millis)} (${remaining > 0 ? `in ${elapsed(remaining)}` : "due"})`;
}

function item(status, title, ...content) {
	return element("article", { className: `pending ${status}` }, paragraph("title", pill(status), ...title), content.flat());
}

function cause({ id, reason, error, attempts, dueAt, requestId, runningMillis }, now) {
	return [paragraph("", `${reason}${runningMillis ? ` for ${elapsed(runningMillis)}` : ""}. `, dueAt ? element("strong", {}, `${attempts > 0 ? "Next attempt" : "Due"}: ${due(dueAt, now)}`) : null),
		error ? paragraph("error", element("code", {}, error)) : null,
		paragraph("quiet ids", [attempts > 0 && `Failed attempts: ${count(attempts)}`, `Message ${id}`, requestId && `Request ${requestId}`].filter(Boolean).join(" · "))];
}

export function requests({ requests: all, openRequests, time: now }) {
	const urgency = ({ message }) => BY_URGENCY.indexOf(message?.status);
	const progress = ({ id, status }) => status === "awaiting-result" ? "The recipient has handled the request, but has not completed yet."
		: status === "checkpointed" ? "The recipient has committed a checkpoint while handling the request." : `Request ${id} has just made progress.`;
	return all.length > 0 && [heading("Open requests", openRequests > SHOWN_REQUESTS && `${SHOWN_REQUESTS} of ${count(openRequests)}`),
		...all.toSorted((one, other) => urgency(one) - urgency(other)).slice(0, SHOWN_REQUESTS).map(({ id, name, recipient, status, ageMillis, deadline, timeoutReported, message }) =>
			item(message?.status ?? "open", [element("strong", {}, name), element("span", {}, "to ", processLink(recipient)),
				timeoutReported ? pill("dead", "timed out") : null, quiet(`open for ${elapsed(ageMillis)}`), deadline ? quiet(`timeout: ${due(deadline, now)}`) : null],
			message ? cause(message, now) : paragraph("quiet", progress({ id, status }))))];
}

export function messages({ id, messages: all, moreMessages, time: now }) {
	const status = all[0]?.status.replace("paused", "waiting");
	return all.length > 0 && [heading("Waiting messages", link("messages", { process: id, status }, moreMessages ? "Show more" : "Show in the list")),
		...all.map((message) => item(message.status, [element("strong", {}, message.name),
			message.requester && message.requester !== id ? element("span", {}, "from ", processLink(message.requester)) : null,
			quiet(`sent ${time(Date.parse(message.sentAt))}`)], cause(message, now)))];
}

export function reminders({ reminders: all, time: now }) {
	return all.length > 0 && [heading("Reminders"), table(["Name", "Due", "Repeats"], all.map(({ name, dueAt, periodMillis, cron, error }) =>
		({ cells: [[name, error ? paragraph("error", element("code", {}, error)) : null], dueAt ? due(dueAt, now) : "no attempt is left",
			cron ?? (periodMillis ? `every ${elapsed(periodMillis)}` : "no")] })))];
}

export function handler({ handler: running, mailboxDepth }) {
	return (running || mailboxDepth) && [heading("Mailbox", mailboxDepth && `${count(mailboxDepth)} waiting`),
		running ? item("running", [element("strong", {}, running.method), quiet(`for ${elapsed(running.millis)} on ${running.node}`)],
				ownFrame(running.stack), stackTrace(running.stack)) : null];
}
