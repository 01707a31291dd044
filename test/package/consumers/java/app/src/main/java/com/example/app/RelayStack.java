package com.example.app;

import io.github.cdkcustomresourcekit.OutputType;
import io.github.cdkcustomresourcekit.RelayProvider;
import io.github.cdkcustomresourcekit.TypedCustomResource;
import java.util.Map;
import software.amazon.awscdk.CfnOutput;
import software.amazon.awscdk.Duration;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.Token;
import software.amazon.awscdk.services.lambda.Code;
import software.amazon.awscdk.services.lambda.Function;
import software.amazon.awscdk.services.lambda.Runtime;
import software.constructs.Construct;

/** A resource whose requests go directly to a Java function. */
public class RelayStack extends Stack {
    /** Declares the stack with the function that Maven builds with the app. */
    public RelayStack(Construct scope, String id) {
        super(scope, id);

        boolean isLocal = "true".equals(getNode().tryGetContext("local"));
        Code code = Code.fromAsset(isLocal ? "../handler/local" : "../handler/target/handler.jar");
        Runtime runtime = isLocal ? Runtime.PROVIDED_AL2023 : Runtime.JAVA_17;
        Function function = Function.Builder.create(this, "Function")
            .code(code)
            .handler("com.example.handler.SlugHandler::handle")
            .runtime(runtime)
            .timeout(Duration.seconds(30))
            .build();
        TypedCustomResource page = TypedCustomResource.Builder.create(this, "Page")
            .provider(RelayProvider.Builder.create(this, "Provider").handler(function).build())
            .resourceType("Custom::Slug")
            .properties(Map.of("Text", "Custom resources, in every language!"))
            .outputs(Map.of("Slug", OutputType.STRING, "Words", OutputType.NUMBER))
            .build();

        CfnOutput.Builder.create(this, "Slug").value(page.getAttString("Slug")).build();
        CfnOutput.Builder.create(this, "Words").value(Token.asString(page.getAttNumber("Words"))).build();
    }
}
