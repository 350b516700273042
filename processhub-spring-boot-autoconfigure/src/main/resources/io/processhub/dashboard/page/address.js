// The fragment of the URL names the hub, the page and its parameters, so that every view can be shared

import { byId, element } from "./elements.js";
import { displayName, taskOf } from "./words.js";

export const parameters = () => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** Returns the URL of a page of the current hub. The path is included, because the base URL of the document may differ from it. */
export function address(page, values = {}) {
	const entries = Object.entries({ hub: byId("hub").value, page, ...values }).filter(([, value]) => (value ?? "") !== "");
	return `${location.pathname}${location.search}#${new URLSearchParams(entries)}`;
}

export const navigate = (page, values) => location.assign(address(page, values));

/** Replaces the parameters of the current page in the URL, without showing the page again. */
export const remember = (values) => history.replaceState(null, "", address(parameters().page, values));

export const link = (page, values, ...content) => element("a", { href: address(page, values), "data-key": address(page, values) }, ...content);

export const processLink = (id) => taskOf(id) ? link("tasks", { task: taskOf(id).name }, displayName(id)) : link("process", { id }, id);
