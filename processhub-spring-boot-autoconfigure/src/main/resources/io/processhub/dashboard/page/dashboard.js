import { navigate, parameters } from "./address.js";
import { Columns } from "./columns.js";
import { ask, byId, element } from "./elements.js";
import { DeadLetters } from "./letters.js";
import { Overview } from "./overview.js";
import { ProcessPage } from "./process.js";
import { Search } from "./search.js";
import { durableMessages, failedReminders, storedProcesses } from "./store.js";
import { TaskPage } from "./tasks.js";
import { count, describe, processes, setClock, time } from "./words.js";

const RETRY_MILLIS = 2000;
const SILENCE_MILLIS = 12_000;
const SHOWN_EVENTS = 30;
const kinds = [["running", /[rRx]/g, "running"], ["passive", /p/gi, "standing by"], ["failed", /f/gi, "failed"],
	["waiting", /w/gi, "waiting for their node"], ["arrived", /[RPFW]/g, "just arrived"], ["restarted", /x/g, "just restarted"]];

const choice = byId("hub");
const open = (id) => navigate("process", { id });
const columns = new Columns(() => choice.value, open);
const search = new Search(() => choice.value, open, (found) => columns.mark(found));
const overview = new Overview(() => choice.value, open, () => columns.open);
const tabs = document.querySelectorAll("nav button");
/** The pages by the id of their main element. A page has the optional methods open(parameters) and close(). */
const pages = new Map();

let page = null;
let stream = null;
let connectedHub = null;
let heardAt = 0;
let nodes = 0;
let latest = null;
let problems = null;

function connect() {
	stream?.close();
	heardAt = Date.now();
	connectedHub = choice.value;
	stream = new EventSource(`events?${new URLSearchParams({ hub: choice.value })}`);
	stream.addEventListener("hub", (event) => update(JSON.parse(event.data)));
	stream.addEventListener("beat", heard);
	stream.addEventListener("error", disconnected);
}

function heard() {
	heardAt = Date.now();
	document.body.classList.remove("stale");
	byId("connection").textContent = "Live";
}

function disconnected() {
	if (stream !== null) {
		stream.close();
		stream = null;
		document.body.classList.add("stale");
		byId("connection").textContent = `Not connected since ${time(Date.now())}`;
		notify("This node does not answer. The page shows the last known state, and reconnects as soon as possible.");
		setTimeout(() => stream === null && !document.hidden && connect(), RETRY_MILLIS);
	}
}

function update(picture) {
	heard();
	setClock(picture.time);
	columns.update(picture);
	nodes = picture.nodes.filter((node) => node.present).length;
	summarize();
	if (!picture.local) {
		notify(`The hub “${choice.value}” does not run on this node.`);
	}
	else if (picture.partitioned) {
		notify("This side of the cluster has no quorum: it runs nothing until the others are back.");
	}
	else {
		notify(null);
	}
	showStateProblems(picture);
	if (picture.events) {
		tell(picture.events);
	}
	locate();
	search.refresh();
}

function summarize() {
	const letters = columns.letters();
	byId("summary").replaceChildren(element("strong", {}, processes(letters.length)), ` on ${nodes === 1 ? "1 node" : `${nodes} nodes`}`);
	byId("legend").replaceChildren(...kinds.map(([name, pattern, text]) => [name, letters.match(pattern)?.length ?? 0, text])
		.filter(([, number]) => number > 0)
		.map(([name, number, text]) => element("li", { className: name }, `${count(number)} ${text}`)));
}

function notify(text) {
	const notice = byId("notice");
	notice.hidden = text === null;
	if (notice.textContent !== (text ?? "")) {
		notice.textContent = text ?? "";
	}
}

function showStateProblems({ stateProblems, local, nodes }) {
	const banner = byId("state-problems");
	const current = JSON.stringify([local, stateProblems]);
	banner.hidden = !stateProblems;
	if (stateProblems && current !== problems) {
		const node = nodes.find(({ id }) => id === local)?.name ?? "this node";
		banner.querySelector("summary").textContent =
			`The state of ${processes(stateProblems.count)} on ${node} cannot be handed over, and may be lost when the node stops.`;
		banner.querySelector("ul").replaceChildren(...Object.entries(stateProblems.reasons).map(([id, reason]) =>
			element("li", {}, element("button", { type: "button", onclick: () => open(id) }, id), `: ${reason}`)));
	}
	problems = current;
}

function tell(events) {
	byId("events").replaceChildren(...events.slice(0, SHOWN_EVENTS).map((event) => element("li", { className: event.kind.toLowerCase() },
			element("time", { dateTime: new Date(event.time).toISOString() }, time(event.time)),
			event.process ? element("button", { type: "button", onclick: () => open(event.process) }, describe(event)) : describe(event))));
	byId("happenings").hidden = events.length === 0;
	const [news] = events;
	if (news && latest !== null && describe(news) !== latest) {
		byId("news").textContent = describe(news);
	}
	latest = news ? describe(news) : "";
}

function tick() {
	if (Date.now() - heardAt > SILENCE_MILLIS) {
		disconnected();
	}
	columns.describeGone();
	summarize();
}

/** Points out the cells of the process that the address of the node view names. */
async function locate() {
	const { id } = parameters();
	const process = page === "cluster" && id && await ask("process", { hub: choice.value, id });
	const places = process && await ask("places", { hub: choice.value, id: process.id });
	columns.pin(places ? Object.fromEntries(process.instances.map(({ nodeId }) => [nodeId, places[nodeId]])) : {});
}

function register({ open: writable, states }) {
	const hub = () => choice.value;
	pages.set("overview", { open: () => overview.show(true), close: () => overview.show(false) });
	pages.set("tasks", new TaskPage(hub, writable));
	pages.set("cluster", { open: locate, close: () => { byId("tip").hidden = true; } });
	pages.set("process", new ProcessPage(hub, states, () => writable ? columns.targets() : []));
	pages.set("stored", storedProcesses(hub));
	pages.set("messages", durableMessages(hub, writable));
	pages.set("letters", new DeadLetters(hub, writable));
	pages.set("reminders", failedReminders(hub, writable));
}

/** Shows the hub and the page that the URL names. */
function route(known) {
	const { hub, page: name, ...values } = parameters();
	choice.value = known.hubs.includes(hub) ? hub : known.primary;
	if (choice.value !== connectedHub) {
		columns.clear();
		latest = null;
		connect();
	}
	pages.get(page)?.close?.();
	page = pages.has(name) ? name : "overview";
	tabs.forEach((tab) => tab.setAttribute("aria-current", tab.value === page ? "page" : "false"));
	document.querySelectorAll("main").forEach((main) => { main.hidden = main.id !== page; });
	// The lists are not live
	byId("connection").hidden = byId(page).matches(".listing");
	pages.get(page).open?.(values);
}

async function begin() {
	const known = await ask("hubs", {});
	if (known === null) {
		setTimeout(begin, RETRY_MILLIS);
		return;
	}
	columns.open = known.open === true;
	choice.replaceChildren(...known.hubs.map((hub) => element("option", {}, hub)));
	byId("hub-choice").hidden = known.hubs.length === 1;
	choice.addEventListener("change", () => navigate(page === "process" ? "overview" : page));
	register(known);
	tabs.forEach((tab) => tab.addEventListener("click", () => navigate(tab.value)));
	addEventListener("popstate", () => route(known));
	// Nothing is sent to a page that nobody sees
	document.addEventListener("visibilitychange", () => {
		overview.show(page === "overview");
		if (document.hidden) {
			stream?.close();
			stream = null;
		}
		else if (stream === null) {
			connect();
		}
	});
	setInterval(tick, 1000);
	route(known);
}

begin();
