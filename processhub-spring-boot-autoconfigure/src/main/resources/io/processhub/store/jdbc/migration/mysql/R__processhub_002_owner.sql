-- liquibase formatted sql
-- changeset processhub:2

-- Refuses to continue while an earlier release is running, and copies the name of the owning application.
SET @pending = (SELECT VERSION = 1 FROM PROCESSHUB_SCHEMA);

-- A script cannot raise an error, so it queries a table whose name is the message
SET @step = IF(@pending AND EXISTS (SELECT 1 FROM PROCESSHUB_NODE
	WHERE ABS(TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000 - HEARTBEAT_AT) < 5000),
	'SELECT 1 FROM `Stop all nodes of the previous ProcessHub release first`', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

UPDATE PROCESSHUB_SCHEMA SET APPLICATION = (SELECT CONVERT(SPEC USING utf8mb4)
	FROM PROCESSHUB_PROCESS WHERE PROCESS_ID = ' application' AND HUB_ID = ' application')
WHERE ID = 1 AND VERSION = 1 AND APPLICATION IS NULL;

UPDATE PROCESSHUB_SCHEMA SET VERSION = 2 WHERE ID = 1 AND VERSION = 1;
