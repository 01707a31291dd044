package com.example.users;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.amazonaws.services.lambda.runtime.serialization.factories.JacksonFactory;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the Java sample of docs/providers/relay-provider.md, with the serializer of Lambda's Java runtime. */
class UserHandlerTest {
    private static UserHandler.Result send(String requestType, String name, String physicalId) {
        return new UserHandler().handle(Map.of(
                "RequestType", requestType,
                "StackId", "arn:aws:cloudformation:us-east-1:123456789012:stack/Shop/0f1e2d3c",
                "LogicalResourceId", "User",
                "PhysicalResourceId", physicalId,
                "ResourceProperties", Map.of("Name", name)));
    }

    /** test/lambda/responder/relay.test.ts shows that the responder accepts this. */
    @Test
    void theResultHasItsFieldsInCamelCase() {
        ByteArrayOutputStream json = new ByteArrayOutputStream();

        JacksonFactory.getInstance().getSerializer(UserHandler.Result.class).toJson(send("Create", "bob", ""), json);

        assertEquals("{\"physicalResourceId\":\"bob\",\"data\":{\"Login\":\"bob@example.com\"}}", json.toString());
    }

    @Test
    void onlyTheDeleteForItsOwnIdDropsTheUser() {
        send("Create", "ann", "");

        send("Delete", "ann", "cdk-custom-resource-kit::nothing-made");
        assertNotNull(Users.ownerOf("ann"));

        send("Delete", "ann", "ann");
        assertNull(Users.ownerOf("ann"));
    }
}
