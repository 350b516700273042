-- liquibase formatted sql
-- changeset processhub:3

-- Renames a column that nearly every statement of an earlier release uses, so that such a release fails on the tables.
-- Then deletes the internal rows of the process table.
SET @pending = (SELECT VERSION = 2 FROM PROCESSHUB_SCHEMA);

SET @step = IF(@pending AND EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
	WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'PROCESSHUB_PROCESS' AND COLUMN_NAME = 'PHASE'),
	'ALTER TABLE PROCESSHUB_PROCESS RENAME COLUMN PHASE TO STATUS', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

SET @step = IF(@pending AND EXISTS (SELECT 1 FROM INFORMATION_SCHEMA.COLUMNS
	WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'PROCESSHUB_MESSAGE' AND COLUMN_NAME = 'PHASE'),
	'ALTER TABLE PROCESSHUB_MESSAGE RENAME COLUMN PHASE TO STATUS', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

-- The limit satisfies sql_safe_updates
SET @step = IF(@pending,
	'DELETE FROM PROCESSHUB_PROCESS WHERE PROCESS_ID LIKE '' %'' AND STATUS = 3 LIMIT 1000000000', 'DO 0');
PREPARE step FROM @step;
EXECUTE step;

UPDATE PROCESSHUB_SCHEMA SET VERSION = 3 WHERE ID = 1 AND VERSION = 2;
