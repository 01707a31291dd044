package com.example.users;

import java.util.HashMap;
import java.util.Map;

/** The service for the Java sample of docs/providers/relay-provider.md, which run.sh puts beside this file. */
final class Users {
    private static final Map<String, String> OWNERS = new HashMap<>();

    static Map<String, Object> createOrAlter(String name, String owner) {
        if (!OWNERS.computeIfAbsent(name, unused -> owner).equals(owner)) {
            throw new IllegalStateException(name + " has another owner");
        }
        return Map.of("Login", name + "@example.com");
    }

    static String ownerOf(String name) {
        return OWNERS.get(name);
    }

    static void drop(String name) {
        OWNERS.remove(name);
    }
}
