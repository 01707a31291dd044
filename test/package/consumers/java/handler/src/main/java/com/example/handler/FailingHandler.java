package com.example.handler;

import java.io.IOException;
import java.util.Map;

/** Fails each Create, and quotes the cause in its message, because AWS's client for Java sends no cause. */
public class FailingHandler {
    /** Lambda's entry point. */
    public Map<String, Object> handle(Map<String, Object> event) {
        if (event.get("RequestType").equals("Delete")) {
            return null;
        }
        IOException cause = new IOException("connection reset");
        throw new IllegalStateException("Cannot create the user: " + cause.getMessage(), cause);
    }
}
