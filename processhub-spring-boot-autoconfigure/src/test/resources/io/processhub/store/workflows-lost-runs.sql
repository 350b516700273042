-- Changes to workflows.sql: the task is paused, and a request to it has lost three runs, as protocol 10 has written them.
INSERT INTO PROCESSHUB_MESSAGE (HUB_ID, PROCESS_ID, MESSAGE_KEY, PHASE, FORMAT, NAME, ATTEMPTS, SENT_AT) VALUES ('default', 'processhub.paused:Jobs.Job', 'processhub.paused:Jobs.Job', 3, 1, 'pause', 0, 0);
UPDATE PROCESSHUB_MESSAGE SET PROCESS_ID = 'processhub.task:Jobs.Job:', LAST_ERROR = 'Starts without a result: 3; probed at 1000; last error: java.io.IOException' WHERE ID = 4;
