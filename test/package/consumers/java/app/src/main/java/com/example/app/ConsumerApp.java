package com.example.app;

import software.amazon.awscdk.App;

/** The CDK app. The context key {@code handlers} names the folder with the prebuilt handlers. */
public final class ConsumerApp {
    private ConsumerApp() {}

    /** Synthesizes the app. */
    public static void main(String[] args) {
        App app = new App();
        String handlerFolder = app.getNode().getContext("handlers") + "/database-user";
        new UsersStack(app, "Users", handlerFolder);
        new TopicStack(app, "Topic", handlerFolder);
        new RelayStack(app, "Relay");
        new ObjectsStack(app, "Objects");
        app.synth();
    }
}
