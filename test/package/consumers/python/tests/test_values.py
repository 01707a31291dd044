"""How `define_construct` writes the values that JSON lacks, and which it rejects."""

import dataclasses
import ipaddress
import re
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any
from uuid import UUID, uuid4

import pydantic
import pytest
from aws_cdk import Fn, Token
from defined import add, read_properties, receive
from pydantic import AnyUrl, BaseModel, Field, HttpUrl, PostgresDsn, SecretStr, create_model, field_validator
from typing_extensions import NotRequired, TypedDict

ID = UUID("0F1E2D3C-4B5A-4978-8796-A5B4C3D2E1F0")
DAY = date(2027, 1, 3)

beside_a_token = pytest.mark.parametrize("name", ["acme", Fn.import_value("Name")], ids=["literal", "token"])


def a_model(hint):
    return create_model("Properties", name=(str, "acme"), value=(hint, ...))


def receive_value(kind, stack):
    return receive(kind, {"value": read_properties(stack)["value"]}).value


# Never change a row. Another spelling replaces a deployed thing under replace_on.
SPELLINGS = [
    (HttpUrl, HttpUrl("https://Example.org"), "https://example.org/"),
    (HttpUrl, HttpUrl("https://example.org/a b?q=ä"), "https://example.org/a%20b?q=%C3%A4"),
    (PostgresDsn, PostgresDsn("postgres://a:5432,b:5432/shop"), "postgres://a:5432,b:5432/shop"),
    (date, DAY, "2027-01-03"),
    (datetime, datetime(2027, 1, 3, 4, 5, tzinfo=timezone.utc), "2027-01-03T04:05:00+00:00"),
    (datetime, datetime(2027, 1, 3, 4, 5, 6, 700), "2027-01-03T04:05:06.000700"),
    (timedelta, timedelta(days=365), 31536000),
    (timedelta, timedelta(milliseconds=-1500), -1.5),
    (UUID, ID, "0f1e2d3c-4b5a-4978-8796-a5b4c3d2e1f0"),
    (Decimal, Decimal("1.50"), "1.50"),
    (Decimal, Decimal("1e3"), "1E+3"),
    (set[str], {"b", "a", "B", "ä", "10", "9"}, ["10", "9", "B", "a", "b", "ä"]),
    (frozenset[int], frozenset({10, 9, -1}), [-1, 9, 10]),
    (set[int | str], {"a", 2, "1"}, [2, "1", "a"]),
    (set[date], {date(2027, 2, 1), DAY}, ["2027-01-03", "2027-02-01"]),
    (set[tuple[str, int]], {("b", 1), ("a", 2)}, [["a", 2], ["b", 1]]),
    (set[str], set(), []),
    (dict[str, list[timedelta | None]], {"a": [timedelta(0)]}, {"a": [0]}),
]


@beside_a_token
@pytest.mark.parametrize(("hint", "value", "spelled"), SPELLINGS)
def test_a_value_has_one_spelling_and_arrives_equal(stack, name, hint, value, spelled):
    kind = a_model(hint)

    add(stack, kind, name=name, value=value)

    assert repr(read_properties(stack)["value"]) == repr(spelled)
    assert receive_value(kind, stack) == value


class HookModel(BaseModel):
    target_url: HttpUrl
    secret: str
    timeout: timedelta = timedelta(seconds=30)


@dataclasses.dataclass
class HookClass:
    target_url: HttpUrl
    secret: str
    timeout: timedelta = timedelta(seconds=30)


class HookDict(TypedDict):
    target_url: HttpUrl
    secret: str
    timeout: NotRequired[timedelta]


@pytest.mark.parametrize("hook", [HookModel, HookClass, HookDict])
@pytest.mark.parametrize("secret", ["arn", Fn.import_value("Arn")], ids=["literal", "token"])
def test_a_nested_class_can_have_such_values_beside_a_token(stack, hook, secret):
    given = hook(target_url=HttpUrl("https://example.org/"), secret=secret, timeout=timedelta(minutes=1))

    add(stack, a_model(list[hook]), value=[given])

    spelled = {"target_url": "https://example.org/", "secret": stack.resolve(secret), "timeout": 60}
    assert read_properties(stack) == {"value": [spelled]}


@beside_a_token
def test_an_alias_and_another_spelling_of_the_name_lead_to_the_field(stack, name):
    class Properties(BaseModel):
        name: str
        first_day: date
        last_day: date = Field(alias="until")

    add(stack, Properties, name=name, FirstDay=DAY, until=DAY)

    assert read_properties(stack) == {"name": stack.resolve(name), "FirstDay": "2027-01-03", "until": "2027-01-03"}


def test_a_field_for_any_url_takes_an_http_url(stack):
    add(stack, a_model(AnyUrl), value=HttpUrl("https://example.org/"))

    assert read_properties(stack) == {"value": "https://example.org/"}


def test_a_url_or_a_set_can_have_the_first_result_of_a_lookup(stack):
    add(stack, a_model(set[HttpUrl]), value={HttpUrl("https://example.org/dummy-value-for-/path")})

    assert read_properties(stack) == {"value": ["https://example.org/dummy-value-for-/path"]}


PATH = Fn.import_value("Path")
NUMBER = Token.as_number(Fn.import_value("Number"))
HIDDEN = "which cannot hold a token or a dynamic reference"
UNEQUAL = "but the handler may get another value"


@beside_a_token
@pytest.mark.parametrize(
    ("hint", "value", "issue", "advised"),
    [
        (HttpUrl, HttpUrl(f"https://example.org/{PATH}"), HIDDEN, f"https://example.org/{PATH}"),
        (HttpUrl, HttpUrl(f"https://example.org/?a={PATH}"), HIDDEN, f"https://example.org/?a={PATH}"),
        (HttpUrl, HttpUrl(f"https://example.org/{NUMBER}"), HIDDEN, f"https://example.org/{NUMBER}"),
        (HttpUrl, HttpUrl("https://example.org/{{resolve:ssm:a}}"), HIDDEN, "https://example.org/{{resolve:ssm:a}}"),
        (Decimal, Decimal(NUMBER), HIDDEN, str(NUMBER)),
        (Decimal, Decimal(str(NUMBER)), HIDDEN, str(NUMBER)),
        (set[str], {"a", PATH}, HIDDEN, ["a", PATH]),
        (set[int], {NUMBER}, HIDDEN, [NUMBER]),
        (set[str], {"{{resolve:ssm:a}}"}, HIDDEN, ["{{resolve:ssm:a}}"]),
        (set[Any], {Token.as_any(PATH)}, HIDDEN, [PATH]),
        (time, time(4, 5), "which is not JSON", "04:05"),
        (Path, Path("a"), "which is not JSON", "a"),
        (bytes, b"a", "which is not JSON", "a"),
        (Any, DAY, UNEQUAL, "2027-01-03"),
        (date | str, DAY, UNEQUAL, "2027-01-03"),
        (date, datetime(2027, 1, 3), UNEQUAL, "2027-01-03"),
        (int | timedelta, timedelta(seconds=5), UNEQUAL, "PT5S"),
        (timedelta, timedelta(days=999_999, microseconds=1), UNEQUAL, "P999999DT0.000001S"),
        (list[str] | set[str], {"a"}, UNEQUAL, ["a"]),
        (Annotated[set[str], pydantic.AfterValidator(lambda hosts: hosts | {"www"})], {"a"}, UNEQUAL, ["a"]),
    ],
)
def test_a_value_that_would_not_arrive_is_rejected_and_a_string_or_a_list_works(
    stack, name, hint, value, issue, advised
):
    kind = a_model(hint)

    with pytest.raises(
        TypeError, match=rf"^Shop/Acme: .* properties\.value is of type \w+, {issue} .*a string or a list"
    ):
        add(stack, kind, name=name, value=value)

    add(stack, kind, name=name, value=advised)
    assert read_properties(stack)["value"] == stack.resolve(advised)


def test_in_a_nested_model_the_advised_dict_works(stack):
    kind = a_model(HookModel)
    url = f"https://example.org/{PATH}"

    with pytest.raises(TypeError) as failure:
        add(stack, kind, value=HookModel(target_url=url, secret="arn"))
    add(stack, kind, value={"target_url": url, "secret": "arn"})

    assert (
        "properties.value.target_url is of type HttpUrl, which cannot hold a token or a dynamic reference (pass a "
        "string or a list, with typing.cast, and a dict in place of the enclosing instance)."
    ) in str(failure.value)
    assert read_properties(stack) == {"value": {"target_url": stack.resolve(url), "secret": "arn"}}


@pytest.mark.parametrize("hook", [HookModel, HookClass, HookDict])
def test_such_values_work_beside_a_token_that_their_class_would_reject(stack, hook):
    typed = hook(target_url=HttpUrl("https://example.org/"), secret="arn", timeout=timedelta(seconds=1))
    with_token = {"target_url": PATH, "secret": "arn", "timeout": timedelta(seconds=2)}

    add(stack, a_model(dict[str, list[hook] | None]), value={"a": [typed, with_token]})

    assert [one["timeout"] for one in read_properties(stack)["value"]["a"]] == [1, 2]


def test_a_value_that_would_not_arrive_is_also_rejected_beside_such_a_token(stack):
    hook = create_model("Hook", url=(HttpUrl, ...), day=(date | str, ...))

    with pytest.raises(TypeError, match=rf"invalid: properties\.value\[0\]\.day is of type date, {UNEQUAL}"):
        add(stack, a_model(list[hook]), value=[{"url": PATH, "day": DAY}])


def test_a_hook_of_a_nested_model_that_rejects_a_token_does_not_fail_synthesis(stack):
    class Network(BaseModel):
        cidr: str

        def model_post_init(self, context):
            ipaddress.ip_network(self.cidr)

    kind = dataclasses.make_dataclass("Properties", [("value", list[Network])])

    add(stack, kind, value=[Network(cidr="10.0.0.0/8"), {"cidr": PATH}])

    assert read_properties(stack) == {"value": [{"cidr": "10.0.0.0/8"}, {"cidr": stack.resolve(PATH)}]}


@beside_a_token
def test_a_validator_that_reads_the_spelling_differently_is_noticed(stack, name):
    class Properties(BaseModel):
        name: str
        ttl: timedelta

        @field_validator("ttl", mode="before")
        @classmethod
        def read_days(cls, value):
            return timedelta(days=value) if isinstance(value, int) else value

    with pytest.raises(TypeError, match=UNEQUAL):
        add(stack, Properties, name=name, ttl=timedelta(days=2))


def test_beside_a_token_a_validator_may_need_another_field_and_aliases_may_be_generated(stack):
    class Properties(BaseModel, frozen=True, extra="forbid", alias_generator=str.title):
        name: str
        day: date

        @field_validator("day")
        @classmethod
        def check(cls, day, info):
            assert info.data["name"]
            return day

    add(stack, Properties, name=PATH, day=DAY)

    assert read_properties(stack)["day"] == "2027-01-03"


@beside_a_token
def test_a_model_with_such_a_field_must_not_be_strict(stack, name):
    def build(strict):
        return create_model("Properties", __config__={"strict": strict}, name=(str, ...), day=(date, ...))

    with pytest.raises(TypeError, match=r"properties\.day: Input should be a valid date"):
        add(stack, build(strict=True), name=name, day=DAY)

    add(stack, build(strict=False), name=name, day=DAY)
    assert read_properties(stack)["day"] == "2027-01-03"


def test_a_dataclass_without_pydantic_cannot_declare_such_a_type(stack):
    with pytest.raises(TypeError, match=r"properties\.value is declared as .*date.*or use a pydantic model"):
        add(stack, dataclasses.make_dataclass("Properties", [("value", date)]), value=DAY)


def test_a_secret_is_rejected_and_not_shown(stack):
    with pytest.raises(TypeError, match=r"is a secret.*declare a str, and pass the ARN") as failure:
        add(stack, a_model(SecretStr), value=SecretStr("hunter2"))
    add(stack, a_model(str), value=Fn.import_value("SecretArn"))

    assert "hunter2" not in str(failure.value)


class EntryModel(BaseModel):
    id: UUID = Field(default_factory=uuid4)


@dataclasses.dataclass
class EntryClass:
    id: UUID = dataclasses.field(default_factory=uuid4)


@pydantic.dataclasses.dataclass
class EntryWithField:
    id: UUID = Field(default_factory=uuid4)


@dataclasses.dataclass
class EntryFromImport:
    id: UUID = dataclasses.field(default=uuid4())


@dataclasses.dataclass
class EntryWithoutDefault:
    id: UUID


@dataclasses.dataclass
class FilledClass:
    id: UUID | None = None

    def __post_init__(self):
        self.id = self.id or uuid4()


class FilledModel(BaseModel):
    id: UUID | None = None

    @pydantic.model_validator(mode="after")
    def fill(self):
        self.id = self.id or uuid4()
        return self


@pytest.mark.parametrize(
    ("entry", "advised"),
    [
        (EntryModel, EntryModel),
        (EntryFromImport, EntryFromImport),
        (EntryClass, EntryWithoutDefault),
        (EntryWithField, EntryWithoutDefault),
        (FilledClass, dataclasses.make_dataclass("Optional", [("id", UUID | None, None)])),
        (FilledModel, create_model("Optional", id=(UUID | None, None))),
    ],
)
def test_a_default_uuid_of_an_instance_is_rejected_and_a_constant_works(stack, entry, advised):
    issue = (
        "properties.value.id may have a default UUID or date, which can differ in each synthesis (remove that default, "
        "and pass a constant)"
    )

    with pytest.raises(TypeError, match=re.escape(issue)):
        add(stack, a_model(entry), value=entry())

    add(stack, a_model(advised), value=advised(id=ID))
    assert read_properties(stack) == {"value": {"id": str(ID)}}


@pytest.mark.parametrize(
    ("hint", "default"),
    [
        (date, date.today),
        (datetime, datetime.now),
        (set[UUID], lambda: {uuid4()}),
        (EntryModel, lambda: EntryModel(id=uuid4())),
    ],
)
def test_a_default_is_also_rejected_if_it_is_a_date_or_contains_one_of_them(stack, hint, default):
    entry = create_model("Entry", part=(hint, Field(default_factory=default)))

    with pytest.raises(TypeError, match=r"properties\.value\.part may have a default UUID or date"):
        add(stack, a_model(entry), value=entry())


def test_looking_for_a_default_leaves_the_instance_as_it_is(stack):
    def note(self):
        self.notes.append("seen")

    fields = [("notes", list[str]), ("day", date | None, None)]
    entry = dataclasses.make_dataclass("Entry", fields, namespace={"__post_init__": note})([], DAY)

    add(stack, a_model(type(entry)), value=entry)

    assert entry.notes == ["seen"]


def test_other_defaults_of_an_instance_are_written_and_those_of_the_properties_are_not(stack):
    calendar = dataclasses.make_dataclass("Calendar", [("days", list[date], dataclasses.field(default_factory=list))])
    kind = create_model("Properties", __base__=EntryModel, hook=(HookModel, ...), calendar=(calendar, ...))

    add(stack, kind, hook=HookModel(target_url="https://example.org/", secret="arn"), calendar=calendar([DAY]))

    assert read_properties(stack) == {
        "hook": {"target_url": "https://example.org/", "secret": "arn", "timeout": 30},
        "calendar": {"days": ["2027-01-03"]},
    }
