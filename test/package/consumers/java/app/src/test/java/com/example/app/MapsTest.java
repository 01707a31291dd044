package com.example.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.cdkcustomresourcekit.BucketObject;
import io.github.cdkcustomresourcekit.DeployTask;
import io.github.cdkcustomresourcekit.EcsTaskJobOptions;
import io.github.cdkcustomresourcekit.Job;
import io.github.cdkcustomresourcekit.ObjectSource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import software.amazon.awscdk.App;
import software.amazon.awscdk.Stack;
import software.amazon.awscdk.assertions.Template;
import software.amazon.awscdk.services.codebuild.BuildEnvironmentVariable;
import software.amazon.awscdk.services.codebuild.BuildSpec;
import software.amazon.awscdk.services.codebuild.Project;
import software.amazon.awscdk.services.ecs.Cluster;
import software.amazon.awscdk.services.ecs.ContainerDefinitionOptions;
import software.amazon.awscdk.services.ecs.ContainerImage;
import software.amazon.awscdk.services.ecs.FargateTaskDefinition;
import software.amazon.awscdk.services.s3.Bucket;
import software.amazon.awscdk.services.stepfunctions.DefinitionBody;
import software.amazon.awscdk.services.stepfunctions.Pass;
import software.amazon.awscdk.services.stepfunctions.StateMachine;

/** Follows "Maps in Java" of docs/start/languages.md. */
class MapsTest {
    @Test
    void aTreeMapKeepsTheJobOfABuildspec() {
        assertOrderCountsUnlessSorted((stack, map) -> Job.codeBuild(Project.Builder.create(stack, "Project")
            .buildSpec(BuildSpec.fromObject(Map.of("env", Map.of("variables", map))))
            .build()));
    }

    @Test
    void aTreeMapKeepsTheJobOfAState() {
        assertOrderCountsUnlessSorted((stack, map) -> Job.stateMachine(StateMachine.Builder.create(stack, "Machine")
            .definitionBody(DefinitionBody.fromChainable(Pass.Builder.create(stack, "Pass").parameters(map).build()))
            .build()));
    }

    @Test
    void aTreeMapKeepsTheJobOfAProjectsEnvironment() {
        assertOrderCountsUnlessSorted((stack, map) -> {
            Map<String, BuildEnvironmentVariable> variables = new LinkedHashMap<>();
            map.forEach((name, value) -> variables.put(name, BuildEnvironmentVariable.builder().value(value).build()));
            return Job.codeBuild(Project.Builder.create(stack, "Project")
                .buildSpec(BuildSpec.fromObject(Map.of("version", "0.2")))
                .environmentVariables(variables)
                .build());
        });
    }

    @Test
    void aTreeMapKeepsTheJobOfAContainersEnvironment() {
        assertOrderCountsUnlessSorted((stack, map) -> {
            FargateTaskDefinition definition = new FargateTaskDefinition(stack, "Definition");
            definition.addContainer("Main", ContainerDefinitionOptions.builder()
                .image(ContainerImage.fromRegistry("migrate:1"))
                .environment(map)
                .build());
            return Job.ecsTask(EcsTaskJobOptions.builder().cluster(new Cluster(stack, "Cluster")).taskDefinition(definition).build());
        });
    }

    @Test
    void aNullIsDroppedFromAMapButKeptInAString() {
        Map<String, Object> withNull = Collections.singletonMap("proxy", null);

        assertEquals(declareObject(ObjectSource.json(Map.of())), declareObject(ObjectSource.json(withNull)));
        assertTrue(declareObject(ObjectSource.string("{\"proxy\":null}")).toString().contains("{\"proxy\":null}"));
    }

    /** The two orders stand for two runs of an app that uses Map.of. */
    private static void assertOrderCountsUnlessSorted(BiFunction<Stack, Map<String, String>, Job> createJob) {
        Map<String, String> first = inOrder("A", "B");
        Map<String, String> second = inOrder("B", "A");

        Object expected = declareTask(createJob, new TreeMap<>(first));
        assertNotEquals(expected, declareTask(createJob, second));
        assertEquals(expected, declareTask(createJob, new TreeMap<>(second)));
    }

    private static Map<String, String> inOrder(String... keys) {
        Map<String, String> map = new LinkedHashMap<>();
        for (String key : keys) {
            map.put(key, "value");
        }
        return map;
    }

    private static Object declareTask(BiFunction<Stack, Map<String, String>, Job> createJob, Map<String, String> map) {
        Stack stack = new Stack(new App(), "Stack");
        DeployTask.Builder.create(stack, "Task").job(createJob.apply(stack, map)).build();
        Template template = Template.fromStack(stack);
        // A changed task definition is a new revision, which changes the task's reference to it.
        return List.of(template.findResources("Custom::DeployTask"), template.findResources("AWS::ECS::TaskDefinition"));
    }

    private static Object declareObject(ObjectSource source) {
        Stack stack = new Stack(new App(), "Stack");
        BucketObject.Builder.create(stack, "Object").bucket(new Bucket(stack, "Bucket")).key("a.json").source(source).build();
        return Template.fromStack(stack).findResources("Custom::BucketObject");
    }
}
