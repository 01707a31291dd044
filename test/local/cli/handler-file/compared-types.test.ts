import { listComparedTypes } from '../../../../local/cli/handler-file/compared-types';

const list = (file: string, text: string) =>
  listComparedTypes([{ file, text }])
    .map((type) => type.slice('Custom::'.length))
    .join();

test.each([
  ['if (event.ResourceType === "Custom::A") {}', 'A'],
  ["if (event?.ResourceType != 'Custom::A' && `Custom::B` !== event['ResourceType']) {}", 'A,B'],
  ['if(e.ResourceType=="Custom::A"||e.ResourceType=="Custom::A"){}', 'A'],
  ['switch (event.ResourceType) {\n case "Custom::A":\n case "Custom::B": return;\n // case "Custom::C":\n}', 'A,B'],
  ['if (["Custom::A", "Custom::B"].includes(event.ResourceType)) {}', 'A,B'],
  ['const type = event.ResourceType;\nif (type === "Custom::A") {}', 'A'],
  ['const $type: string = event["ResourceType"];\nswitch ($type) { case "Custom::A": }', 'A'],
  ['const { ResourceType } = event;\nif (ResourceType === "Custom::A") {}', 'A'],
  ['const { ResourceType: kind, RequestType } = event;\nif (kind === "Custom::A") {}', 'A'],
  ['const NOTE = "Custom::A", MEMO = "Custom::B";\nif (event.ResourceType === NOTE) {}', 'A,B'],
  ['const TYPES = new Set(["Custom::A", "Custom::B"]);\nif (TYPES.has(event.ResourceType)) {}', 'A,B'],
  ['enum Types { A = "Custom::A", B = "Custom::B" }\nswitch (event.ResourceType) { case Types.B: }', 'A,B'],
  ['const Types = { a: "Custom::A", b: "Custom::B" };\nif (Types.a === event.ResourceType) {}', 'A,B'],
  ['const handlers = { "Custom::A": a };\nhandlers[event.ResourceType]?.(event);', 'A'],
  ['const route = (type) => type === "Custom::A";\nroute(event.ResourceType as Type);', 'A'],
  ['if (event.ResourceType.startsWith("Custom::Db")) {}', 'Db'],
  ['const NOTE = "Custom::A";\nconsole.log(NOTE, JSON.stringify(event.ResourceType));', ''],
  ['fetch("https://example.com/*"); if (request.resourceType === "Custom::A") {} /* end */', 'A'],
  ['name.replace(/["`/]/g, a / 2); if (event.ResourceType === "Custom::A") { b / 2 }', 'A'],
  ['const type = request.ResourceType;\nconst isRoutine = type === "Custom::DeployTask";', ''],
  ['// if (event.ResourceType === "Custom::A") {}', ''],
  ["/* It's retired:\n event.ResourceType === 'Custom::A' */", ''],
  ['log(`event.ResourceType === "Custom::A"`, "ResourceType == \'Custom::B\'")', ''],
  ['const NOTE = "Custom::A";\nlog(NOTE, event.ResourceType);', ''],
  ['log(event.ResourceType);\nif (resource.Type === "Custom::A") {}', ''],
  ['const event = { ResourceType: "Custom::A" };\nif (event.ResourceType === other) {}', ''],
  ['if (event.ResourceType.startsWith("Custom::")) {}', ''],
])('the JavaScript %j compares the type with [%s]', (text, expected) => {
  expect(list('a.ts', text)).toBe(expected);
});

test.each([
  ['if event["ResourceType"] == "Custom::A":', 'A'],
  ["if 'Custom::A' != event.get('ResourceType', ''):", 'A'],
  ['if event["ResourceType"] not in (\n  "Custom::A",  # not "Custom::C"\n  "Custom::B",\n):', 'A,B'],
  ['match event["ResourceType"]:\n  case "Custom::A" | "Custom::B":\n    pass\n  case _:\n    pass', 'A,B'],
  ['try:\n  kind = event["ResourceType"]\n  if kind == "Custom::A":', 'A'],
  ['NOTE: Final[str] = "Custom::A"\nhalf = 1 // 2; ok = request.resource_type in [NOTE]', 'A'],
  ['HANDLERS = {"Custom::A": a, "Custom::B": b}\nif event["ResourceType"] in HANDLERS:', 'A,B'],
  ['HANDLERS = {"Custom::A": a}\nhandle = HANDLERS.get(event["ResourceType"])', 'A'],
  ['kind, request = event["ResourceType"], event["RequestType"]\nif kind == u"Custom::A":', 'A'],
  ['LOGGER.info("%s", event.get("ResourceType"))\nNOTE = "Custom::A"', ''],
  ['kind = event["ResourceType"]\nhandler({"ResourceType": "Custom::A"}, None)', ''],
  ['# if event["ResourceType"] == "Custom::A":', ''],
  ['"""It\'s retired:\nevent["ResourceType"] == "Custom::A"\n"""', ''],
])('the Python %j compares the type with [%s]', (text, expected) => {
  expect(list('a.py', text)).toBe(expected);
});
