"""What `define_construct` writes into the template, and what it rejects during synthesis."""

import enum
import re
from collections.abc import Sequence
from dataclasses import dataclass, field, make_dataclass
from datetime import date
from typing import Annotated, Literal, TypedDict

import jsii
import pytest
from aws_cdk import (
    App,
    CfnCondition,
    CfnParameter,
    CfnTag,
    Duration,
    Fn,
    IResolvable,
    NestedStack,
    RemovalPolicy,
    Stack,
    Tags,
    Token,
    aws_sqs,
)
from aws_cdk.assertions import Annotations, Match, Template
from cdk_custom_resource_kit import OutputType, ProviderHandler, ResourceProvider, TypedCustomResource
from custom_resource_kit import Handler
from custom_resource_kit.cdk import define_construct
from custom_resource_kit.testing import DeploymentFailed, LocalResource
from defined import Outputs, add, import_provider, read_properties, receive
from pydantic import BaseModel, ConfigDict, Field, HttpUrl, RootModel, SecretStr, field_validator, model_validator
from pydantic_core import PydanticCustomError

VALIDATED = []
"""Every value that a validator has seen."""


@dataclass
class Rule:
    port: int
    protocol: str = "tcp"


@dataclass
class Tenant:
    name: str
    seats: int = 5
    deletion_protection: bool = False
    quota: int | None = None
    days: int | None = 7
    hosts: list[str] = field(default_factory=list)
    rules: list[Rule] = field(default_factory=list)
    tags: dict[str, str] = field(default_factory=dict)

    def __post_init__(self):
        VALIDATED.append(repr(self))
        if self.seats == 0:
            raise ValueError("seats must not be 0")


class TenantModel(BaseModel):
    name: str
    seats: int = 5
    deletion_protection: bool = False
    quota: int | None = None
    days: int | None = 7
    hosts: list[str] = []
    rules: list[Rule] = []
    tags: dict[str, str] = {}

    @field_validator("*", mode="before")
    @classmethod
    def record(cls, value):
        VALIDATED.append(repr(value))
        return value

    @model_validator(mode="after")
    def check_seats(self):
        if self.seats == 0:
            raise ValueError("seats must not be 0")
        return self


@jsii.implements(IResolvable)
class OwnToken:
    @property
    def creation_stack(self):
        return []

    def resolve(self, context):
        return "own"


each_kind = pytest.mark.parametrize("kind", [Tenant, TenantModel])


TOKENS = {
    "none": lambda parameter: {"name": "acme", "seats": 9, "rules": [{"port": 80}]},
    "a string": lambda parameter: {"name": f"{parameter('String').value_as_string}-test"},
    "a number": lambda parameter: {"name": "acme", "seats": parameter("Number").value_as_number},
    "a number in a union": lambda parameter: {"name": "acme", "quota": parameter("Number").value_as_number},
    "a number in a string": lambda parameter: {"name": f"acme-{parameter('Number').value_as_number}"},
    "a list": lambda parameter: {"name": "acme", "hosts": parameter("CommaDelimitedList").value_as_list},
    "an element": lambda parameter: {"name": "acme", "hosts": ["www", parameter("String").value_as_string]},
    "a nested member": lambda parameter: {"name": "acme", "rules": [{"port": parameter("Number").value_as_number}]},
    "a reference": lambda parameter: {"name": "acme", "deletion_protection": parameter("String").value},
    "a condition": lambda parameter: {"name": "acme", "rules": Fn.condition_if("IsLive", [{"port": 443}], [])},
    "an import": lambda parameter: {"name": "acme", "seats": Fn.import_value("Seats")},
    "a dynamic reference": lambda parameter: {"name": "acme", "seats": "{{resolve:ssm:/seats}}"},
    "a lookup": lambda parameter: {"name": "acme", "seats": "dummy-value-for-/seats"},
    "an intrinsic function": lambda parameter: {"name": {"Ref": "AWS::StackName"}},
    "an IResolvable in Python": lambda parameter: {"name": OwnToken()},
}


@each_kind
@pytest.mark.parametrize("token", TOKENS)
def test_the_template_equals_that_of_a_typed_custom_resource_and_no_validator_sees_a_token(kind, token):
    common = {"removal_policy": RemovalPolicy.RETAIN, "service_timeout": Duration.minutes(20)}
    VALIDATED.clear()

    def synthesize(declare):
        stack = Stack(App(), "Shop")
        declare(stack, TOKENS[token](lambda type: CfnParameter(stack, "Value", type=type)))
        return Template.from_stack(stack).to_json()

    defined = synthesize(lambda stack, properties: add(stack, kind, **properties, **common))
    plain = synthesize(
        lambda stack, properties: TypedCustomResource(
            stack,
            "Acme",
            provider=import_provider(stack),
            resource_type="Custom::Tenant",
            properties=properties,
            outputs={"tenant_id": OutputType.STRING, "note": OutputType.STRING},
            **common,
        )
    )

    assert defined == plain
    assert not re.search(r"Token\[|e\+289| at 0x|Ref", "".join(VALIDATED))


@each_kind
@pytest.mark.parametrize("other", [{}, {"days": Token.as_number(Fn.import_value("Days"))}], ids=["literal", "token"])
@pytest.mark.parametrize(
    ("given", "issue"),
    [
        ({"name": "a", "delete_protection": True}, "properties.delete_protection is not declared"),
        ({"name": "a", "qouta": None}, "properties.qouta is not declared"),
        ({"name": "a", "rules": [{"port": 80, "protcol": "udp"}]}, r"properties.rules\[0\].protcol is not declared"),
        ({}, "properties.name( is missing|: Field required)"),
        ({"name": "a", "rules": [{}]}, r"properties.rules.0.+port( is missing|: Field required)"),
        ({"name": "a", "seats": "five"}, "properties.seats.* (whole number|valid integer)"),
        ({"name": "a", "rules": [{"port": 80, "protocol": None}]}, r"properties.rules\[0\].protocol is None"),
        ({"name": 5}, "properties.name.* string"),
        ({"name": "a", "hosts": "www"}, "properties.hosts.* list"),
        ({"name": Duration.days(1)}, "properties.name.* string"),
        ({"name": date(2027, 1, 1)}, "properties.name is of type date, but the handler may get another value"),
        ({"name": "a", "hosts": {"www"}}, "properties.hosts is of type set, but the handler may get another value"),
        ({"name": SecretStr("hunter2")}, "properties.name is a secret, which the template would show"),
    ],
)
def test_a_wrong_property_fails_with_the_path_of_the_construct(stack, kind, other, given, issue):
    with pytest.raises(TypeError, match=f"^Shop/Acme: The properties of Custom::Tenant are invalid: {issue}"):
        add(stack, kind, **given, **other)


def test_the_error_lists_the_names_that_the_class_accepts(stack):
    class Listener(BaseModel):
        port: int
        kind: str = Field("tcp", alias="protocol")

    with pytest.raises(TypeError) as failure:
        add(stack, Listener, port=80, protcol="udp")

    assert str(failure.value) == (
        "Shop/Acme: The properties of Custom::Tenant are invalid: properties.protcol is not declared. "
        "Listener declares port, protocol."
    )


@each_kind
def test_a_validator_checks_literals_during_synthesis(stack, kind):
    with pytest.raises(TypeError, match="seats must not be 0"):
        add(stack, kind, name="acme", seats=0)


@pytest.mark.parametrize("error", [ValueError("too low"), PydanticCustomError("range", "too low"), KeyError("low")])
def test_a_validator_that_needs_the_value_of_a_token_waits_for_the_deployment(stack, error):
    class Range(BaseModel):
        low: int = 100
        high: int
        label: str = Field(default_factory=lambda fields: f"from {fields['low']}")

        @field_validator("high")
        @classmethod
        def check(cls, high, info):
            if high < info.data["low"]:
                raise error
            return high

    add(stack, Range, low=Token.as_number(Fn.import_value("Low")), high=5)

    assert read_properties(stack) == {"low": {"Fn::ImportValue": "Low"}, "high": 5}


@each_kind
def test_none_is_omitted_unless_the_handler_would_get_another_value(stack, kind):
    with pytest.raises(TypeError, match=r"properties\.days is None, which jsii omits"):
        add(stack, kind, name="acme", days=None)

    add(stack, kind, name="acme", quota=None)

    assert read_properties(stack) == {"name": "acme"}


class Tier(enum.Enum):
    FREE = "free"


class Contact(BaseModel):
    model_config = ConfigDict(extra="allow")

    kind: str = Field(alias="type")
    phone: str | None = None
    site: HttpUrl = "https://example.org"


class Account(BaseModel):
    tier: Tier
    limits: dict[Tier, int]
    zones: tuple[str, ...]
    rule: Rule
    contact: Contact
    names: RootModel[list[str]]


def test_the_handler_gets_enums_tuples_and_nested_classes_as_they_were_passed(stack):
    given = {
        "tier": Tier.FREE,
        "limits": {Tier.FREE: 1},
        "zones": ("a", "b"),
        "rule": Rule(80),
        "contact": Contact(type="mail", address="a@example.org"),
        "names": RootModel[list[str]](["ann"]),
    }

    add(stack, Account, **given)

    given["contact"].site = HttpUrl("https://example.org")
    assert receive(Account, read_properties(stack)) == Account(**given)


class Level(enum.IntEnum):
    LOW = 1


@pytest.mark.parametrize(
    ("hint", "value"), [(Level, Level.LOW), (dict[int, str], {404: "gone"}), (dict[Tier, int], {Tier.FREE: 1})]
)
def test_a_dataclass_gets_an_int_enum_and_keys_that_are_no_strings(stack, hint, value):
    kind = make_dataclass("Page", [("value", hint)])

    add(stack, kind, value=value)

    assert receive(kind, read_properties(stack)) == kind(value)


@dataclass
class Host:
    name: str

    def __post_init__(self):
        self.name = f"{self.name.lower()}.example"


@pytest.mark.parametrize(
    ("name", "issue"),
    [
        ("WWW", "host.name would change when the handler parses it again"),
        (Fn.ref("Host"), "host.name has a token whose"),
    ],
)
def test_a_nested_class_that_changes_its_values_is_rejected_and_a_dict_works(stack, name, issue):
    kind = make_dataclass("Site", [("host", Host)])

    with pytest.raises(TypeError, match=f"{issue}.*pass a dict"):
        add(stack, kind, host=Host(name))

    add(stack, kind, host={"name": name})

    assert read_properties(stack) == {"host": {"name": stack.resolve(name)}}


def test_an_enum_or_a_struct_of_the_cdk_is_written_as_jsii_writes_it(stack):
    add(stack, make_dataclass("Free", [("value", object)]), value=[RemovalPolicy.RETAIN, CfnTag(key="a", value="b")])

    assert read_properties(stack) == {"value": ["retain", {"key": "a", "value": "b"}]}


@each_kind
def test_the_tags_of_the_scope_are_merged_with_the_given_ones(stack, kind):
    add(stack, kind, tags_property="tags", name="acme", tags={"tier": "free"})
    Tags.of(stack).add("team", "sales")

    assert read_properties(stack) == {"name": "acme", "tags": {"tier": "free", "team": "sales"}}


def test_a_tags_property_must_be_a_field(stack):
    with pytest.raises(TypeError, match=r"properties\.labels is not declared"):
        add(stack, Tenant, tags_property="labels", name="acme")


class Bucket(BaseModel):
    name: str = Field(alias="BucketName")
    size: int = 1


@pytest.fixture
def synthesize_claims(tmp_path):
    """Returns what the guard against renames lists for one resource. An imported provider's stack has no guard."""
    (tmp_path / "index.js").write_text("")

    def synthesize(construct, **given):
        stack = Stack(App(), "Shop")
        handler = ProviderHandler.from_asset(str(tmp_path), "index.handler")
        construct(stack, "Acme", provider=ResourceProvider(stack, "Provider", handler=handler), **given)
        guards = Template.from_stack(stack).find_resources("Custom::RenameGuard").values()
        return [guard["Properties"]["Claims"]["/Acme"] for guard in guards]

    return synthesize


@pytest.mark.parametrize(
    ("kind", "name"), [(Tenant, "name"), (Tenant, "Name"), (TenantModel, "name"), (Bucket, "BucketName")]
)
def test_named_by_gives_the_guard_the_value_of_a_field_under_its_name_in_the_template(synthesize_claims, kind, name):
    construct = define_construct("Custom::Tenant", kind, named_by=["name"])

    [one], [other] = (synthesize_claims(construct, **{name: value}) for value in ("acme", "other"))

    assert list(one["names"]) == [f"/{name}"]
    assert one["names"] != other["names"]


def test_the_guard_lists_a_never_shared_resource_by_its_properties(synthesize_claims):
    [claim] = synthesize_claims(define_construct("Custom::Tenant", Tenant), name="acme")
    [own] = synthesize_claims(define_construct("Custom::Tenant", Tenant, never_shared=True), name="acme")

    assert "names" not in claim
    assert [kind[0] for kind in own["kinds"]] == ["="]


@pytest.mark.parametrize("named_by", [["nmae"], ["BucketName"], "name"])
def test_named_by_must_list_fields(named_by):
    with pytest.raises(TypeError, match=r"^named_by must list fields of Bucket \(name, size\), but is "):
        define_construct("Custom::Tenant", Bucket, named_by=named_by)


def test_named_by_cannot_be_combined_with_never_shared(synthesize_claims):
    construct = define_construct("Custom::Tenant", Tenant, named_by=["name"], never_shared=True)

    with pytest.raises(RuntimeError, match=r"Shop/Acme: named_by cannot be combined with never_shared"):
        synthesize_claims(construct, name="acme")


def test_a_property_can_be_named_id_or_scope(stack):
    add(stack, make_dataclass("Grant", [("id", str), ("scope", str)]), id="7", scope="read")

    assert read_properties(stack) == {"id": "7", "scope": "read"}


def test_a_property_cannot_be_passed_by_position(stack):
    with pytest.raises(TypeError, match=r"^Shop/Acme: Pass each property by name"):
        define_construct("Custom::Tenant", Tenant)(stack, "Acme", import_provider(stack), "acme")


def test_a_subclass_can_supply_the_provider(stack):
    class FreeTenant(define_construct("Custom::Tenant", Tenant, Outputs)):
        def __init__(self, scope, id, *, name):
            super().__init__(scope, id, provider=import_provider(scope), name=name, seats=1)

    tenant = FreeTenant(stack, "Acme", name="acme")

    assert read_properties(stack) == {"name": "acme", "seats": 1}
    assert stack.resolve(tenant.outputs.tenant_id) == {"Fn::GetAtt": ["Acme", "tenant_id"]}


@pytest.mark.parametrize(
    ("hint", "getter"),
    [
        (str, "get_att_string"),
        (Literal["on", "off"], "get_att_string"),
        (int, "get_att_number"),
        (int | float, "get_att_number"),
        (Annotated[int, Field(gt=0)], "get_att_number"),
        (bool, "get_att_boolean"),
        (list[str], "get_att_string_list"),
        (Sequence[str], "get_att_string_list"),
    ],
)
@pytest.mark.parametrize("form", ["dataclass", "model", "TypedDict"])
def test_an_output_is_a_token_of_its_type(stack, form, hint, getter):
    outputs = {
        "dataclass": lambda: make_dataclass("Outputs", [("value", hint)]),
        "model": lambda: type("Outputs", (BaseModel,), {"__annotations__": {"value": hint}}),
        "TypedDict": lambda: TypedDict("Outputs", {"value": hint}),  # noqa: UP013
    }[form]()

    resource = add(stack, Rule, outputs, port=80)

    token = resource.outputs["value"] if form == "TypedDict" else resource.outputs.value
    assert isinstance(token, type(getattr(resource, getter)("value")))
    assert stack.resolve(token) == {"Fn::GetAtt": ["Acme", "value"]}


@pytest.mark.parametrize("hint", [bool, int, str])
@pytest.mark.parametrize("write", [str, lambda token: f"{token}", "{}".format])
def test_an_output_stays_a_token_in_a_string(stack, hint, write):
    resource = add(stack, Rule, make_dataclass("Outputs", [("value", hint)]), port=80)

    assert stack.resolve(write(resource.outputs.value)) == {"Fn::GetAtt": ["Acme", "value"]}


def test_a_bool_output_can_be_passed_to_a_construct_of_another_stack(stack):
    resource = add(stack, Rule, make_dataclass("Outputs", [("value", bool)]), port=80)
    other = Stack(stack.node.root, "Other")

    aws_sqs.CfnQueue(other, "Queue", fifo_queue=resource.outputs.value, queue_name=f"{resource.outputs.value}")

    properties = Template.from_stack(other).to_json()["Resources"]["Queue"]["Properties"]
    assert list(properties["FifoQueue"]) == ["Fn::ImportValue"]
    assert properties["QueueName"] == properties["FifoQueue"]


@dataclass
class Flags:
    tls: bool
    ipv6: bool


@pytest.mark.parametrize(
    "use",
    [
        "'https' if tls else 'http'",
        "not tls",
        "tls and 1",
        "tls == True",
        "False != tls",
        "tls == 'true'",
        "tls in (0, 1)",
        "tls == ipv6",
    ],
)
def test_a_bool_output_cannot_be_tested_or_compared(stack, use):
    outputs = add(stack, Rule, Flags, port=80).outputs

    with pytest.raises(TypeError, match=r"Shop/Acme: The output tls is known only in the .*Pass it on .*CfnCondition"):
        eval(use, {"tls": outputs.tls, "ipv6": outputs.ipv6})


@dataclass
class Listener:
    tls: bool = False


@pytest.mark.parametrize(
    ("hint", "wrap"),
    [
        (bool, lambda tls: tls),
        (bool | None, lambda tls: tls),
        (bool | Literal["auto"], lambda tls: tls),
        (list[bool], lambda tls: [tls]),
        (dict[str, bool | str], lambda tls: {"tls": tls}),
        (Listener, Listener),
        (Listener | Rule, Listener),
        (Listener | Rule, lambda tls: {"tls": tls}),
        (list[Listener | Rule], lambda tls: [Listener(tls), Rule(80)]),
    ],
)
@pytest.mark.parametrize("form", ["dataclass", "model"])
def test_a_bool_output_can_be_passed_on_as_a_property(stack, form, hint, wrap):
    fields = {"value": hint, "rule": Rule}
    model = type("Properties", (BaseModel,), {"__annotations__": fields})
    client = define_construct("Custom::Client", model if form == "model" else make_dataclass("Client", fields.items()))
    tls = add(stack, Rule, Flags, port=80).outputs.tls

    client(stack, "Client", provider=import_provider(stack), value=wrap(tls), rule=Rule(80))

    properties = Template.from_stack(stack).to_json()["Resources"]["Client"]["Properties"]
    assert "{'Fn::GetAtt': ['Acme', 'tls']}" in str(properties["value"])


def test_a_condition_reads_a_bool_output_from_the_parameter_of_a_nested_stack(stack):
    outputs = add(stack, Rule, Flags, port=80).outputs
    nested = NestedStack(stack, "Nested", parameters={"Tls": str(outputs.tls)})

    CfnCondition(nested, "HasTls", expression=Fn.condition_equals(CfnParameter(nested, "Tls"), "true"))

    passed = {"Parameters": {"Tls": {"Fn::GetAtt": ["Acme", "tls"]}}}
    Template.from_stack(stack).has_resource_properties("AWS::CloudFormation::Stack", passed)
    Template.from_stack(nested).has_condition("HasTls", {"Fn::Equals": [{"Ref": "Tls"}, "true"]})


class OmittableOutputs(TypedDict, total=False):
    note: str


@pytest.mark.parametrize("outputs", [Outputs, OmittableOutputs])
def test_an_optional_output_is_read_by_name_as_the_error_advises(stack, outputs):
    resource = add(stack, Rule, outputs, port=80)

    with pytest.raises(AttributeError, match=r'^Shop/Acme: The output note is optional.* get_att_string\("note"\)'):
        _ = resource.outputs.note

    assert stack.resolve(resource.get_att_string("note")) == {"Fn::GetAtt": ["Acme", "note"]}


def test_a_misspelled_output_fails_with_the_declared_ones(stack):
    with pytest.raises(AttributeError, match=r"^Shop/Acme: The output id is not declared.*: tenant_id, note\.$"):
        _ = add(stack, Rule, port=80).outputs.id


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ([dict], "The properties must be a dataclass"),
        ([Rule(80)], "The properties must be a dataclass"),
        ([Rule, dict], "The outputs must be a dataclass"),
        ([make_dataclass("Dns", [("provider", str)])], "provider is a parameter of the construct of Custom::Tenant"),
        ([Rule, make_dataclass("Found", [("rule", Rule)])], r"The output Found\.rule must be a str"),
        ([Rule, make_dataclass("Found", [("ports", list[int])])], r"The output Found\.ports must be a str"),
        ([Rule, make_dataclass("Found", [("id", int | str)])], r"The output Found\.id must be a str"),
    ],
)
def test_classes_that_cannot_become_a_construct_are_rejected(arguments, message):
    with pytest.raises(TypeError, match=message):
        define_construct("Custom::Tenant", *arguments)


@pytest.mark.parametrize(
    ("deployed", "changing", "keeping"),
    [
        ({"Name": "acme"}, {"name": "acme"}, {"Name": "acme"}),
        (
            {"name": "a", "rules": [{"port": 80}]},
            {"name": "a", "rules": [Rule(80)]},
            {"name": "a", "rules": [{"port": 80}]},
        ),
    ],
)
def test_a_deployed_stack_keeps_its_properties_if_it_passes_them_as_before(deployed, changing, keeping):
    def synthesize(given):
        stack = Stack(App(), "Shop")
        add(stack, Tenant, **given)
        return read_properties(stack)

    def switch_to(given):
        handler = Handler(Tenant, replace_on="all")
        handler.apply(lambda request: None)
        handler.delete(lambda request: None)
        resource = LocalResource(handler)
        resource.create(deployed)
        resource.update(synthesize(given))

    assert synthesize(keeping) == deployed
    switch_to(keeping)
    with pytest.raises(DeploymentFailed, match="in another form"):
        switch_to(changing)


@pytest.mark.parametrize(
    ("write", "warnings"), [(lambda token: f"{token}/x", 1), (lambda token: f"{token.to_string()}/x", 0)]
)
def test_a_token_in_an_f_string_gets_a_warning_until_it_has_to_string(stack, write, warnings):
    add(stack, Tenant, name=write(CfnParameter(stack, "Url").value))

    assert len(Annotations.from_stack(stack).find_warning("*", Match.string_like_regexp("tokenIsLost"))) == warnings
