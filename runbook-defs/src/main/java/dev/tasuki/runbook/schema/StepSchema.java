package dev.tasuki.runbook.schema;

import static dev.tasuki.runbook.schema.SchemaParts.bool;
import static dev.tasuki.runbook.schema.SchemaParts.duration;
import static dev.tasuki.runbook.schema.SchemaParts.id;
import static dev.tasuki.runbook.schema.SchemaParts.list;
import static dev.tasuki.runbook.schema.SchemaParts.named;
import static dev.tasuki.runbook.schema.SchemaParts.object;
import static dev.tasuki.runbook.schema.SchemaParts.ref;
import static dev.tasuki.runbook.schema.SchemaParts.required;
import static dev.tasuki.runbook.schema.SchemaParts.schema;
import static dev.tasuki.runbook.schema.SchemaParts.text;
import static dev.tasuki.runbook.schema.SchemaParts.whole;
import static dev.tasuki.runbook.schema.SchemaParts.word;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptFolder;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runbook.parse.StepKey;
import dev.tasuki.runbook.parse.StepKind;
import dev.tasuki.runbook.parse.shortform.ShortForms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A step: the key that says what it does, and the keys beside it. */
final class StepSchema {
  /** Only the name of an action is a key with a dot. */
  private static final Map<String, Object> ACTION_KEYS = schema("\\.", schema());

  private StepSchema() {}

  static void define(Map<String, Object> definitions) {
    Map<String, Object> properties = new LinkedHashMap<>();
    for (StepKind kind : StepKind.values()) {
      properties.put(kind.word(), kind(kind));
    }
    Map<String, Object> dependencies = new LinkedHashMap<>();
    for (StepKey key : StepKey.values()) {
      if (key != StepKey.WAIT) {
        properties.put(key.word(), key(key));
        if (key.kinds().size() < StepKind.ALL.size()) {
          dependencies.put(
              key.word(), schema("anyOf", key.kinds().stream().map(StepSchema::is).toList()));
        }
      }
    }
    properties.putAll(InputSchema.scriptDefaults());
    properties.put(ScriptFolder.KEY, InputSchema.withoutFolder());
    properties.put(
        ShortForms.SUCCEEDS_WITHIN,
        duration("Repeats a script.read until it exits with 0, for at most this long."));
    properties.put(
        RunScript.PREVIEW,
        schema(
            "description",
            "A script that shows what this script.run would do: its text, or the inputs of script.preview.",
            "type",
            List.of("string", "object")));
    Map<String, Object> repeats =
        schema("anyOf", List.of(required("until"), required(ShortForms.SUCCEEDS_WITHIN)));
    List.of("every", "stable", "within", "status", "give-up", "retry-from")
        .forEach(
            key -> dependencies.put(key, schema("allOf", List.of(dependencies.get(key), repeats))));
    dependencies.put(
        "until", schema("allOf", List.of(dependencies.get("until"), required("within"))));
    dependencies.put("choose", List.of("otherwise"));
    dependencies.put("assert", List.of("message"));
    Map<String, Object> step = object("A step does one thing.", List.of(), properties);
    step.put(
        "oneOf",
        StepKind.ALL.stream().filter(k -> k != StepKind.LOOP).map(StepSchema::is).toList());
    step.put("dependencies", dependencies);
    step.put(
        "if",
        schema(
            "anyOf",
            List.of(
                required(RunScript.NAME),
                schema(
                    "required",
                    List.of("action"),
                    "properties",
                    schema("action", schema("const", RunScript.NAME))))));
    step.put("else", schema("properties", schema("undo", schema("not", schema("type", "string")))));
    step.put("patternProperties", ACTION_KEYS);
    step.put("allOf", List.of(ref("inputsOfAction"), ref("actionAsKey")));
    definitions.put("step", step);
    definitions.put("steps", list("Steps, in order.", ref("step")));
    definitions.put("partialStep", partialStep(properties));
  }

  /** A skeleton and a runbook each have some keys of a step, so no key requires another. */
  private static Map<String, Object> partialStep(Map<String, Object> ofStep) {
    Map<String, Object> keys = new LinkedHashMap<>();
    ofStep.keySet().forEach(key -> keys.put(key, ref("step/properties/" + key)));
    List.of("steps", "parallel", "choose", "otherwise", "finally")
        .forEach(key -> keys.put(key, list("Steps, which may be slots.", ref("partialStep"))));
    keys.put("undo", schema("anyOf", List.of(ref("step/properties/undo"), keys.get("steps"))));
    keys.put(
        "slot",
        SchemaParts.word(
            "In a skeleton: whether a runbook must fill this step.",
            List.of("required", "optional")));
    Map<String, Object> step = object("Some keys of a step.", List.of(), keys);
    step.put("patternProperties", ACTION_KEYS);
    return step;
  }

  private static Map<String, Object> is(StepKind kind) {
    return switch (kind) {
      case LOOP -> required("steps", "foreach");
      case WAIT -> schema("required", List.of("wait"), "not", required("run"));
      case ACTION ->
          schema("not", schema("propertyNames", schema("not", schema("pattern", "^action$|\\."))));
      case RUN, GROUP, PARALLEL, CHOOSE, ASK, SET, ASSERT, FINISH -> required(kind.word());
    };
  }

  private static Map<String, Object> kind(StepKind kind) {
    String meaning = kind.meaning();
    return switch (kind) {
      case ACTION -> ref("action", meaning);
      case RUN, ASSERT -> text(meaning);
      case GROUP, PARALLEL -> steps(meaning, 1);
      case LOOP -> loop(meaning);
      case CHOOSE -> {
        Map<String, Object> cases = list(meaning, ref("case"));
        cases.put("minItems", 1);
        yield cases;
      }
      case ASK -> ref("ask", meaning);
      case WAIT ->
          schema(
              "description",
              meaning + " Beside \"run\": " + StepKey.WAIT.meaning(),
              "type",
              List.of("string", "boolean"));
      case SET -> expressions(meaning);
      case FINISH -> ref("finish", meaning);
    };
  }

  private static Map<String, Object> key(StepKey key) {
    String meaning = key.meaning();
    return switch (key) {
      case ID -> id(meaning, SchemaParts.CAMEL);
      case TITLE, WHEN, UNTIL, STATUS, EVIDENCE, TARGET, MESSAGE -> text(meaning);
      case RETRY_FROM -> id(meaning, SchemaParts.CAMEL);
      case GIVE_UP ->
          schema("description", meaning, "anyOf", List.of(text(meaning), ref("giveUp")));
      case ON_FAILURE -> word(meaning, Keywords.ON_FAILURE.keySet());
      case ON_TIMEOUT -> word(meaning, Keywords.ON_TIMEOUT.keySet());
      case RISK -> word(meaning, Keywords.RISKS.keySet());
      case MODE -> word(meaning, Keywords.CHILD_MODES.keySet());
      case WITH -> schema("description", meaning, "type", "object");
      case EVERY, STABLE, WITHIN, TIMEOUT -> duration(meaning);
      case KEEP -> expressions(meaning);
      case GATE ->
          schema("description", meaning, "anyOf", List.of(schema("type", "string"), ref("gate")));
      case GUARDS -> list(meaning, ref("guardUse"));
      case LOCK -> ref("lock", meaning);
      case FINALLY, OTHERWISE -> steps(meaning, 0);
      case UNDO -> undo(meaning);
      case VERIFY ->
          object(meaning, List.of("none"), schema("none", text("Why nothing can show it.")));
      case PROBE -> ref("probe", meaning);
      case WAIT -> bool(meaning);
      case FOREACH -> loop(meaning);
    };
  }

  private static Map<String, Object> steps(String meaning, int least) {
    Map<String, Object> steps = list(meaning, ref("step"));
    if (least > 0) {
      steps.put("minItems", least);
    }
    return steps;
  }

  private static Map<String, Object> loop(String meaning) {
    return ref("foreach", meaning);
  }

  private static Map<String, Object> undo(String meaning) {
    return schema(
        "description",
        meaning,
        "anyOf",
        List.of(ref("steps"), ref("undoNone"), schema("type", "string")));
  }

  static Map<String, Object> expressions(String meaning) {
    return named(meaning, text("An expression (CEL)."));
  }

  /** The mappings that stand under keys of a step. */
  static void parts(Map<String, Object> definitions) {
    List<Object> guard = new ArrayList<>();
    guard.add(id("The guard's id.", SchemaParts.KEBAB));
    guard.add(
        schema(
            "type",
            "object",
            "minProperties",
            1,
            "maxProperties",
            1,
            "additionalProperties",
            schema("type", List.of("object", "null"))));
    definitions.put(
        "guardUse", schema("description", "ID, or ID: { parameters }.", "anyOf", guard));
    definitions.put(
        "lockEverywhere",
        object(
            "A lock of all targets together.",
            List.of("everywhere"),
            schema("everywhere", text("Its name."))));
    Map<String, Object> one =
        schema("anyOf", List.of(schema("type", "string"), ref("lockEverywhere")));
    definitions.put(
        "lock",
        schema("anyOf", List.of(text("One name."), ref("lockEverywhere"), list("Several.", one))));
    definitions.put(
        "group",
        id(
            "A group of users, in quotes: \"@platform-sre\".",
            "^@(?:[a-z0-9][-a-z0-9]*|duty:[a-z][-a-z0-9]*(?::backup)?)$"));
    definitions.put(
        "undoNone",
        object(
            "Nothing can or need be taken back.",
            List.of("none"),
            schema("none", text("Why not; shown to approvers."))));
    definitions.put(
        "giveUp",
        object(
            "When to give up, and why.",
            List.of("when", "message"),
            schema(
                "when", text("An expression over \"result\"."),
                "message", text("The message that is shown; templates over \"result\"."))));
    definitions.put(
        "gate",
        object(
            "A gate in full.",
            List.of("ask"),
            schema(
                "ask",
                text("The text of the approval request."),
                "approvers",
                list("One approval more by each of these groups.", ref("group")),
                "expires",
                duration("How long it stays open; at most what policy says."),
                "for",
                duration("Undo the changes under the gate after this time."),
                "up-to",
                duration(
                    "With for: the longest time with all extensions; twice as long if left out."),
                "unchecked",
                text("With for: why an undo that cannot be compared may run; shown to approvers."),
                "on-denied",
                word("What follows a no.", Keywords.ON_DENIED.keySet()))));
    definitions.put(
        "foreach",
        object(
            StepKey.FOREACH.meaning(),
            List.of("in", "as"),
            schema(
                "in",
                schema(
                    "description",
                    "An expression that gives a list, or the list itself.",
                    "type",
                    List.of("string", "array")),
                "as",
                id("What expressions inside call the item.", SchemaParts.CAMEL),
                "at-most",
                whole("How many at once; if left out, 1, or a whole wave up to 100.", 1),
                "max",
                SchemaParts.orTemplate(whole("The longest list; 50 if left out.", 1)),
                "stop-after",
                whole("Items failed or held after which none is begun; 1 if left out.", 1),
                "waves",
                list(
                    "The size of each wave; the last is repeated.",
                    itemCount("Items, or a share of them.")),
                "tolerate",
                itemCount("The items that may fail without holding the run, or their share."),
                "repeats",
                text("Why a loop that changes things may have equal items. Approvers see it."))));
    definitions.put(
        "case",
        object(
            "A case of a choose.",
            List.of("when", "steps"),
            schema(
                "when", text("An expression."),
                "title", text("The text that is shown."),
                "steps", ref("steps"))));
    definitions.put(
        "ask",
        object(
            StepKind.ASK.meaning(),
            List.of("text", "who"),
            schema(
                "text", text("What responders are asked, or have to do."),
                "who",
                    atLeastOne(
                        list(
                            "Groups, anybody of whom answers; or templates that give groups or users.",
                            schema(
                                "anyOf",
                                List.of(
                                    ref("group"), schema("type", "string", "pattern", "\\$\\{"))))),
                "fields", named("The form.", ref("field")),
                "checklist", list("What has to be ticked.", text("One thing.")),
                "within", duration("How long an answer may take."))));
    definitions.put(
        "finish",
        object(
            StepKind.FINISH.meaning(),
            List.of("outcome"),
            schema(
                "outcome",
                word("How it ended.", Keywords.OUTCOMES.keySet()),
                "message",
                text("The text that is shown. Required, except with a finding."),
                "finding",
                schema(
                    "description",
                    "true for the finding of the run's diagnoses, or a finding in parts.",
                    "anyOf",
                    List.of(
                        bool("The result begins with the finding of the run's diagnoses."),
                        statedFinding())),
                "next",
                text("With handed-over: the runbook that is proposed to responders."),
                "with",
                schema("description", "Parameters of next.", "type", "object"),
                "offer",
                text("With handed-over and finding: the offer of a diagnosis, in place of next."),
                "fix",
                text("With done or next: a few words for the button that starts the fix."),
                "verified",
                schema(
                    "description",
                    "With done: whether it was measured that the harm is gone.",
                    "type",
                    List.of("boolean", "string")))));
    Map<String, Object> probe =
        object(
            StepKey.PROBE.meaning(),
            List.of("action", "happened"),
            schema(
                "action", ref("action", "A read."),
                "with", schema("description", StepKey.WITH.meaning(), "type", "object"),
                "happened", text("An expression over result: whether it happened.")));
    probe.put("allOf", List.of(ref("inputsOfAction")));
    definitions.put("probe", probe);
  }

  private static Map<String, Object> atLeastOne(Map<String, Object> list) {
    list.put("minItems", 1);
    return list;
  }

  private static Map<String, Object> statedFinding() {
    return object(
        "What the message says, in parts.",
        List.of("object", "cause"),
        schema(
            "object", text("The name of what is at fault."),
            "harm", text("What users suffer."),
            "cause", text("One plain sentence."),
            "evidence", list("What shows the cause.", text("One line; left out if it is empty.")),
            "advice", text("What to check or do by hand."),
            "before", text("The present value of what the fix would change."),
            "after", text("Its new value.")));
  }

  private static Map<String, Object> itemCount(String meaning) {
    return schema(
        "description",
        meaning,
        "type",
        List.of("integer", "string"),
        "minimum",
        1,
        "pattern",
        "^[1-9][0-9]*%?$");
  }
}
