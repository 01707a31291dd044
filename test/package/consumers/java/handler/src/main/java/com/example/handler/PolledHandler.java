package com.example.handler;

import java.util.Map;

/** Finishes a Create in its first poll, whose event has fields that no class of a custom resource's event has. */
public class PolledHandler {
    /** Lambda's entry point. */
    public Map<String, Object> handle(Map<String, Object> event) {
        if (event.get("Poll") instanceof Map<?, ?> poll) {
            return Map.of("Data", Map.of("State", poll.get("Pending")));
        }
        return event.get("RequestType").equals("Create") ? Map.of("Pending", "started") : null;
    }
}
