function subscribe(url, onItem, onConnected, lastId = 0) {
	const events = new EventSource(`${url}?after=${lastId}`);
	events.onopen = () => onConnected(true);
	events.onmessage = (event) => {
		lastId = event.lastEventId;
		onItem(JSON.parse(event.data));
	};
	events.onerror = () => {
		onConnected(false);
		// EventSource reconnects by itself, except after an error status such as 502 or 503
		if (events.readyState === EventSource.CLOSED) {
			setTimeout(() => subscribe(url, onItem, onConnected, lastId), 3000);
		}
	};
}
