// The pages of stored processes, durable messages and failed reminders

import { act } from "./actions.js";
import { processLink } from "./address.js";
import { byId, element } from "./elements.js";
import { Listing } from "./listing.js";
import { count, displayName, time } from "./words.js";

/** Returns the links to the recipient of a message and to the process that waits for its outcome. */
export const parties = ({ process, requester }) => [processLink(process),
	requester && requester !== process ? element("p", { className: "quiet" }, "requested by ", processLink(requester)) : null];

export const button = (text, label, onclick) => element("button", { type: "button", className: text.toLowerCase(), "aria-label": label, onclick }, text);

export function storedProcesses(hub) {
	return new Listing(byId("stored"), "list-stored", hub, {
		"Process": ({ id }) => processLink(id),
		"Type": ({ type }) => type,
		"Tag": ({ tag }) => tag,
		"Status": ({ asleep }) => asleep ? "passivated" : "active",
		"Next reminder": ({ nextReminder }) => moment(nextReminder),
		"Last change": ({ changedAt }) => moment(changedAt),
	});
}

export function durableMessages(hub, writable) {
	const listing = new Listing(byId("messages"), "list-messages", hub, {
		"Id": ({ id }) => id,
		"Recipient": parties,
		"Message": ({ name, key }) => [name, key ? element("p", { className: "quiet" }, `key ${key}`) : null],
		"Sent": ({ sentAt }) => moment(sentAt),
		"Due": ({ dueAt }) => moment(dueAt),
		"Attempts": ({ attempts }) => count(attempts),
		"Last error": ({ error, reason }) => element("p", { className: error ? "error" : "quiet" }, error ?? reason ?? ""),
		"Actions": writable && ((message, hub) => actions(message, (what) => act(what, { hub, id: message.id }).then(() => listing.refresh()))),
	});
	return listing;
}

export function failedReminders(hub, writable) {
	const change = (action, hub, id) => act(action, { hub, id }).then(() => listing.refresh());
	const listing = new Listing(byId("reminders"), "list-reminders", hub, {
		"Process": ({ process }) => processLink(process),
		"Reminder": ({ name }) => name,
		"Next attempt": ({ dueAt }) => moment(dueAt) ?? "none is left",
		"Last error": ({ error }) => element("p", { className: "error" }, error),
		"Actions": writable && (({ id, name, process }, hub) => [
			button("Repeat", `Repeat reminder ${id}`, () => change("repeat-reminder", hub, id)),
			button("Drop", `Drop reminder ${id}`, () => confirm(`Delete the reminder ${name} of ${process}, including its future occurrences? This cannot be undone.`)
					&& change("drop-reminder", hub, id)),
		]),
	});
	return listing;
}

export function actions({ id, name, process, status }, change) {
	const repeat = () => (status === "FAILED" || confirm(`Deliver ${name} to ${displayName(process)} now, before it is due?`)) && change("repeat-message");
	const drop = () => confirm(`Delete ${name} for ${displayName(process)}? This cannot be undone.`) && change("drop-message");
	return [["FAILED", "DELAYED"].includes(status) ? button("Repeat", `Repeat message ${id}`, repeat) : null, button("Drop", `Drop message ${id}`, drop)];
}

export function moment(millis) {
	// Null also for what is too far away for a date
	const exact = new Date(millis).toJSON();
	return exact && element("time", { dateTime: exact, title: exact }, time(millis));
}
