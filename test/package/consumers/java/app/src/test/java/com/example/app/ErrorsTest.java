package com.example.app;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.cdkcustomresourcekit.OutputType;
import io.github.cdkcustomresourcekit.ProviderHandler;
import io.github.cdkcustomresourcekit.ResourceProvider;
import io.github.cdkcustomresourcekit.TypedCustomResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awscdk.App;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.Stack;

/** Errors reach Java users with the construct's path and the names that they need for a fix. */
class ErrorsTest {
    @TempDir
    Path handlerFolder;

    private Stack stack;
    private ResourceProvider provider;

    @BeforeEach
    void declareProvider() throws IOException {
        Files.writeString(handlerFolder.resolve("index.js"), "exports.handler = async () => {};");
        stack = new Stack(new App(), "Shop");
        provider = ResourceProvider.Builder.create(stack, "Provider")
            .handler(ProviderHandler.fromAsset(handlerFolder.toString(), "index.handler"))
            .build();
    }

    private TypedCustomResource user() {
        return TypedCustomResource.Builder.create(stack, "User")
            .provider(provider)
            .resourceType("Custom::DatabaseUser")
            .outputs(Map.of("arn", OutputType.STRING))
            .build();
    }

    /** Asserts that the call throws, and that the first line of the message contains every fragment. */
    private static void assertMessage(Executable misuse, String... fragments) {
        String message = assertThrows(RuntimeException.class, misuse).getMessage().lines().findFirst().orElseThrow();
        for (String fragment : fragments) {
            assertTrue(message.contains(fragment), message + " does not contain " + fragment);
        }
    }

    @Test
    void anOutputThatIsNotDeclared() {
        TypedCustomResource user = user();

        assertMessage(() -> user.getAttString("anr"), "Shop/User", "anr", "arn");
    }

    @Test
    void anOutputOfAnotherType() {
        TypedCustomResource user = user();

        assertMessage(() -> user.getAttNumber("arn"), "Shop/User", "arn", "getAttNumber", "getAttString");
    }

    @Test
    void aPropertyThatCannotBeSent() {
        TypedCustomResource.Builder wait = TypedCustomResource.Builder.create(stack, "Wait")
            .provider(provider)
            .resourceType("Custom::Wait")
            .properties(Map.of("for", Duration.minutes(1)));

        assertMessage(wait::build, "Shop/Wait", "properties.for", "Duration", "toSeconds()");
    }

    @Test
    void aMissingProperty() {
        TypedCustomResource.Builder user = TypedCustomResource.Builder.create(stack, "User").provider(provider);

        assertMessage(user::build, "resourceType", "required");
    }

    @Test
    void aHandlerThatIsNotBuilt() {
        String missing = handlerFolder.resolve("built").toString();
        ResourceProvider.Builder other = ResourceProvider.Builder.create(stack, "Other")
            .handler(ProviderHandler.fromAsset(missing, "index.handler"));

        assertMessage(other::build, "Shop/Other", missing);
    }
}
