"""Errors reach Python users with the construct's path and the names that they need for a fix."""

import pytest
from aws_cdk import Duration
from aws_cdk import aws_lambda as lambda_
from aws_cdk.assertions import Template
from cdk_custom_resource_kit import (
    DeployTask,
    Job,
    OutputType,
    ProviderHandler,
    ResourceProvider,
    SharedFunctionProps,
    TypedCustomResource,
)


@pytest.fixture
def provider(stack, handler_folder):
    return ResourceProvider(stack, "Provider", handler=ProviderHandler.from_asset(handler_folder, "index.handler"))


@pytest.fixture
def user(stack, provider):
    outputs = {"arn": OutputType.STRING, "port": OutputType.NUMBER}
    return TypedCustomResource(stack, "User", provider=provider, resource_type="Custom::DatabaseUser", outputs=outputs)


def assert_message(error, *fragments):
    first_line = str(error.value).splitlines()[0]
    for fragment in fragments:
        assert fragment in first_line


def test_an_output_that_is_not_declared(user):
    with pytest.raises(RuntimeError) as error:
        user.get_att_string("anr")

    assert_message(error, "Shop/User", "anr", "arn", "port")


def test_an_output_of_another_type(user):
    with pytest.raises(RuntimeError) as error:
        user.get_att_number("arn")

    assert_message(error, "Shop/User", "arn", "get_att_number", "get_att_string")


def test_a_property_that_cannot_be_sent(stack, provider):
    with pytest.raises(RuntimeError) as error:
        TypedCustomResource(
            stack, "Wait", provider=provider, resource_type="Custom::Wait", properties={"for": Duration.minutes(1)}
        )

    assert_message(error, "Shop/Wait", "properties.for", "Duration", "to_seconds()")


def test_a_prop_of_the_shared_function_on_a_task(stack, handler_folder):
    job = Job.from_handler(ProviderHandler.from_asset(handler_folder, "index.handler"))
    with pytest.raises(RuntimeError) as error:
        DeployTask(stack, "Wrong", job=job, memory_size=3008)

    DeployTask(stack, "Right", job=job, shared_function=SharedFunctionProps(memory_size=3008))

    assert_message(error, "Shop/Wrong", "Job.from_handler", "move memory_size into shared_function")
    Template.from_stack(stack).has_resource_properties("AWS::Lambda::Function", {"MemorySize": 3008})


def test_a_function_where_a_provider_belongs(stack):
    code = lambda_.Code.from_inline("def handler(event, context): return {}")
    function = lambda_.Function(
        stack, "Function", code=code, handler="index.handler", runtime=lambda_.Runtime.PYTHON_3_13
    )

    with pytest.raises(RuntimeError) as error:
        TypedCustomResource(stack, "Wait", provider=function, resource_type="Custom::Wait")

    assert_message(error, "Shop/Wait", "Shop/Function", "ResourceProvider", "RelayProvider")


def test_a_missing_property(stack, provider):
    with pytest.raises(TypeError, match="missing 1 required keyword-only argument: 'resource_type'"):
        TypedCustomResource(stack, "User", provider=provider)


def test_a_property_of_another_type(stack, provider):
    with pytest.raises(TypeError, match="type of argument resource_type must be str; got int instead"):
        TypedCustomResource(stack, "User", provider=provider, resource_type=5)


def test_a_handler_that_is_not_built(stack, handler_folder):
    with pytest.raises(RuntimeError) as error:
        ResourceProvider(
            stack, "Provider", handler=ProviderHandler.from_asset(f"{handler_folder}/built", "index.handler")
        )

    assert_message(error, "Shop/Provider", f"{handler_folder}/built")
