-- liquibase formatted sql
-- changeset processhub:6

SET @pending = (SELECT VERSION = 5 FROM PROCESSHUB_SCHEMA);

UPDATE PROCESSHUB_SCHEMA SET VERSION = 6 WHERE ID = 1 AND VERSION = 5;
