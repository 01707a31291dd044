"""The error for a value in a field that pydantic treats as a secret."""

import dataclasses
import json
from typing import Annotated, Generic, Literal, NamedTuple, TypeVar

import boto3
import pytest
from aws_cdk import Annotations as Acknowledgements
from aws_cdk import Fn, NestedStack, Token, aws_secretsmanager
from aws_cdk.assertions import Annotations, Match, Template
from custom_resource_kit import Handler, ReadResult
from custom_resource_kit.testing import LocalResource
from defined import add, read_properties, receive
from moto import mock_aws
from pydantic import (
    AliasPath,
    BaseModel,
    BeforeValidator,
    Field,
    Json,
    RootModel,
    Secret,
    SecretBytes,
    SecretStr,
    create_model,
)
from typing_extensions import NotRequired, TypeAliasType, TypedDict

PLAIN = "hunter2"
TOKEN = Fn.import_value("Password")
T = TypeVar("T")
OneOrMany = TypeAliasType("OneOrMany", T | list[T], type_params=(T,))


def a_model(hint):
    return create_model("Properties", value=(hint, ...))


def list_warnings(stack):
    found = Annotations.from_stack(stack).find_warning("*", Match.string_like_regexp("secretInTemplate"))
    return [one.entry.data for one in found]


class Login(BaseModel):
    kind: Literal["login"] = "login"
    user: str = "ann"
    api_key: SecretStr


class AnyCaseLogin(Login):
    kind: Annotated[Literal["login"], BeforeValidator(str.lower)]


class Reference(BaseModel):
    kind: Literal["reference"]
    api_key: str


class Aliased(BaseModel):
    first: SecretStr = Field(alias="one")
    second: SecretStr = Field(validation_alias=AliasPath("more", "keys", 1))


@dataclasses.dataclass
class LoginClass:
    password: SecretStr
    pin: Annotated[SecretStr | None, Field(alias="code")] = None


class LoginDict(TypedDict):
    password: NotRequired[SecretStr]


class LoginTuple(NamedTuple):
    user: str
    password: SecretStr


@dataclasses.dataclass
class Box(Generic[T]):
    content: T


class Pin(Secret[int]): ...


@dataclasses.dataclass
class Hashed:
    password: dataclasses.InitVar[SecretStr]


class Keys(BaseModel, Generic[T], extra="allow"):
    __pydantic_extra__: dict[str, T]


@dataclasses.dataclass
class SecretReference:
    arn: str

    def get_secret_value(self): ...


@pytest.mark.parametrize(
    ("hint", "value", "paths"),
    [
        (SecretBytes, PLAIN, [""]),
        (Secret[str], PLAIN, [""]),
        (Secret[list[str]] | None, [PLAIN], [""]),
        (Pin, 1234, [""]),
        (Hashed, {"password": PLAIN}, [".password"]),
        (Keys[SecretStr], {"stripe": PLAIN}, [".stripe"]),
        (TypeAliasType("Key", Annotated[SecretStr | None, "note"]), PLAIN, [""]),
        (SecretStr | SecretBytes | Login, PLAIN, [""]),
        (SecretStr, f"postgres://ann:{PLAIN}@{TOKEN}", [""]),
        (list[SecretStr], [TOKEN, PLAIN], ["[0]", "[1]"]),
        (list[SecretStr], [f"{PLAIN}{TOKEN}"], ["[0]"]),
        (tuple[str, SecretStr], ("ann", PLAIN), ["[1]"]),
        (dict[SecretStr, SecretStr], {PLAIN: PLAIN}, [""]),
        (dict[str, list[Login]] | None, {"a": [{"user": TOKEN, "ApiKey": PLAIN}]}, [".a[0].ApiKey"]),
        (RootModel[list[SecretStr]], [PLAIN], ["[0]"]),
        (Reference | Login, {"kind": "login", "api_key": PLAIN}, [".api_key"]),
        (Reference | Login, {"kind": TOKEN, "api_key": PLAIN}, [".api_key"]),
        (Aliased, {"one": PLAIN, "more": {"keys": ["a", PLAIN]}}, [".one", ".more.keys[1]"]),
        (LoginClass, LoginClass(PLAIN), [".password"]),
        (LoginClass, {"password": TOKEN, "code": PLAIN}, [".password", ".code"]),
        (LoginDict, {"password": PLAIN}, [".password"]),
        (Reference | Login, {"kind": "reference", "api_key": "arn"}, []),
        (SecretStr | Reference, {"kind": "reference", "api_key": "arn"}, []),
        (SecretStr | Literal["generate"], "generate", []),
        (SecretStr | bool, False, []),
        (SecretReference, SecretReference("arn"), []),
        (Login | str, TOKEN, []),
        (list[SecretStr], [], []),
        (SecretStr, Fn.join("-", [PLAIN, TOKEN]), [""]),
        (SecretStr, Fn.sub(PLAIN + "-${AWS::Region}"), [""]),
        (SecretStr | None, Token.as_any(TOKEN), [""]),
        (SecretStr, {"Fn::Sub": PLAIN}, [""]),
        (SecretStr, f"{{{{resolve:ssm:/{TOKEN}/key}}}}", [""]),
        (list[SecretStr], Fn.split(",", TOKEN), [""]),
        (Secret[int], Token.as_number(TOKEN), [""]),
        (Login | None, Fn.condition_if("IsLive", {"api_key": PLAIN}, {}), [""]),
        (OneOrMany[SecretStr], [PLAIN], ["[0]"]),
        (LoginTuple, LoginTuple("ann", PLAIN), ["[1]"]),
        (LoginTuple, {"user": "ann", "password": PLAIN}, [".password"]),
        (Annotated[Login, BeforeValidator(json.loads)], json.dumps({"api_key": PLAIN}), [""]),
        (AnyCaseLogin | None, {"kind": "LOGIN", "api_key": PLAIN}, [".api_key"]),
        (Box[SecretStr], {"content": PLAIN}, [".content"]),
        (Json[Login], json.dumps({"apiKey": PLAIN}), [".apiKey"]),
        (Json[Login] | None, Fn.to_json_string({"api_key": PLAIN, "user": TOKEN}), [".api_key"]),
        (Json[Login], TOKEN, [""]),
    ],
)
def test_any_value_for_a_secret_is_reported_at_any_depth_and_not_shown(stack, hint, value, paths):
    add(stack, a_model(hint), value=value)

    warnings = list_warnings(stack)
    assert [one.split()[0] for one in warnings] == [f"properties.value{path}" for path in paths]
    assert PLAIN not in str(warnings)


def test_the_warning_changes_no_property_and_can_be_acknowledged(stack):
    nested = NestedStack(stack, "Nested")
    add(nested, a_model(SecretStr), value=PLAIN)
    resource = add(stack, dataclasses.make_dataclass("Properties", [("login", Login)]), login={"api_key": PLAIN})

    Acknowledgements.of(resource).acknowledge_warning("cdk-custom-resource-kit:secretInTemplate")

    assert read_properties(stack) == {"login": {"api_key": PLAIN}}
    assert list_warnings(stack) == [
        "properties.value is declared as a secret, but the template or the stack's events can show its value. Declare "
        "a str, pass the ARN of a secret instead, and read it in the handler. If the value has been deployed, put the "
        "ARN in a new field, make both optional, and rotate the value after that deployment: under replace_on, it can "
        "replace the thing, whose Delete gets the old field. If the value is no secret, acknowledge this. "
        "[ack: cdk-custom-resource-kit:secretInTemplate]"
    ]


def test_it_is_an_error_unless_it_is_acknowledged(stack):
    add(NestedStack(stack, "Nested"), a_model(SecretStr), value=PLAIN)
    resource = add(stack, a_model(SecretStr), value=PLAIN)

    Acknowledgements.of(resource).acknowledge_warning("cdk-custom-resource-kit:secretInTemplate")

    [error] = Annotations.from_stack(stack).find_error("*", Match.any_value())
    assert error.id.startswith("/Shop/Nested/")
    assert 'call acknowledge_warning("cdk-custom-resource-kit:secretInTemplate")' in error.entry.data


def test_with_the_advised_arn_the_handler_reads_the_secret_and_the_template_lacks_it(stack, monkeypatch):
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    with mock_aws():
        client = boto3.Session("test", "test", region_name="us-east-1").client("secretsmanager")
        arn = client.create_secret(Name="login", SecretString=PLAIN)["ARN"]
        secret = aws_secretsmanager.Secret.from_secret_complete_arn(stack, "Secret", arn)

        add(stack, a_model(str), value=secret.secret_arn)

        received = receive(a_model(str), read_properties(stack))
        assert client.get_secret_value(SecretId=received.value)["SecretString"] == PLAIN

    assert list_warnings(stack) == []
    assert PLAIN not in json.dumps(Template.from_stack(stack).to_json())


def test_with_the_advised_optional_fields_the_replaced_thing_is_deleted_with_its_password(stack):
    before = create_model("Properties", password=(SecretStr, ...))
    after = create_model("Properties", password=(SecretStr | None, None), password_arn=(str | None, None))
    things = {}

    def read_password(properties):
        return properties.password.get_secret_value() if properties.password else f"in {properties.password_arn}"

    def define(kind):
        def create(request):
            things[request.physical_resource_id] = read_password(request.properties)

        def delete(request):
            assert things.pop(request.physical_resource_id) == read_password(request.properties)

        handler = Handler(kind, replace_on="all")
        handler.create(create)
        handler.read(lambda _: ReadResult(properties={"password_arn": None}))
        handler.delete(delete)
        return handler

    handlers = [define(before)]
    resource = LocalResource(lambda event, context: handlers[-1](event, context))
    resource.create(password=PLAIN)
    handlers.append(define(after))

    resource.update({"password_arn": "arn"})
    add(stack, after, password_arn="arn")

    assert list(things.values()) == ["in arn"]
    assert list_warnings(stack) == []
