processhub.messages.memory-limit: 256MB
