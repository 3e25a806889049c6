package dev.tasuki.runbook.parse;

import static dev.tasuki.runbook.parse.SchemaParts.anything;
import static dev.tasuki.runbook.parse.SchemaParts.bool;
import static dev.tasuki.runbook.parse.SchemaParts.duration;
import static dev.tasuki.runbook.parse.SchemaParts.id;
import static dev.tasuki.runbook.parse.SchemaParts.list;
import static dev.tasuki.runbook.parse.SchemaParts.named;
import static dev.tasuki.runbook.parse.SchemaParts.object;
import static dev.tasuki.runbook.parse.SchemaParts.ref;
import static dev.tasuki.runbook.parse.SchemaParts.schema;
import static dev.tasuki.runbook.parse.SchemaParts.text;
import static dev.tasuki.runbook.parse.SchemaParts.word;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.definition.PhaseName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes {@code docs/runbook.schema.json}, by which editors complete and explain. */
final class LanguageSchema {
  private static final String COMMENT =
      "Generated; do not edit. `mvn -pl runbook-defs -am test -Dtest=LanguageSchemaTest"
          + " -Dsurefire.failIfNoSpecifiedTests=false -Dtasuki.write-docs=true` writes it anew.";
  private static final Map<String, Object> REPLACES =
      word("It is meant to replace the shipped file of its id.", Keywords.REPLACED.keySet());

  private final Map<String, Object> definitions = new LinkedHashMap<>();

  private LanguageSchema(Catalogue catalogue) {
    runbook();
    part(FileKind.BLOCK);
    part(FileKind.GUARD);
    skeleton();
    RunbookTestSchema.define(definitions);
    Map<String, Object> parameter = new LinkedHashMap<>(field("Its value if none is given."));
    parameter.put("formerly", text("An earlier name, under which it may still be given."));
    definitions.put("parameter", object("A parameter.", List.of("type"), parameter));
    definitions.put(
        "field",
        object(
            "A field; default and choices may be templates.", List.of("type"), field("Preset.")));
    definitions.put("trigger", trigger());
    StepSchema.define(definitions);
    StepSchema.parts(definitions);
    InputSchema.define(catalogue, definitions);
  }

  static String write(Catalogue catalogue) {
    Map<String, Object> root =
        schema(
            "$schema",
            "http://json-schema.org/draft-07/schema#",
            "$comment",
            COMMENT,
            "title",
            "The Tasuki runbook language, version 1",
            "oneOf",
            List.of(FileKind.values()).stream().map(kind -> ref(kind.word())).toList(),
            "definitions",
            new LanguageSchema(catalogue).definitions);
    DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
    printer.indentArraysWith(new DefaultIndenter("  ", "\n"));
    printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
    try {
      return new JsonMapper().writer(printer).writeValueAsString(root) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("maps and texts are JSON", e);
    }
  }

  private void runbook() {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("runbook", id(FileKind.RUNBOOK.meaning(), SchemaParts.KEBAB));
    keys.put("title", text("The text that is shown."));
    keys.put("category", text("A word to find it by, such as node."));
    keys.put("owner", ref("group", "The group that keeps it, in quotes: \"@platform-sre\"."));
    keys.put("replaces", REPLACES);
    keys.put("region", text("The region of each call in this file that takes one and names none."));
    keys.put("summary", text("What it is for, in a sentence or two."));
    keys.put(
        "symptoms", list("What responders observe; used by the search.", text("A short phrase.")));
    keys.put("target", word("The kind of place a run has.", Keywords.TARGETS.keySet()));
    keys.put(
        "max-duration",
        duration(
            "How long it may work, not counting waits, approvals, forms and holds; then it is held before its next"
                + " change. 2h if left out."));
    keys.put("parameters", parameters());
    keys.put("limits", limits());
    keys.put("triggers", list("What starts it without a person.", ref("trigger")));
    keys.put("lock", ref("lock", StepKey.LOCK.meaning()));
    keys.put("guards", list(StepKey.GUARDS.meaning(), ref("guardUse")));
    keys.put(
        "premise",
        list(
            "Guards that say what must still be true. Read before approvers are asked, once they have answered, and before the first changes; if one fails, the run ends as no-action.",
            ref("guardUse")));
    keys.put(
        "temporary",
        text(
            "The temporary measure that an open run is there to end, as tasuki temporary lists it. It reads only params."));
    keys.put("finally", list(StepKey.FINALLY.meaning(), ref("step")));
    keys.put("on-failure", word("The default of all steps.", Keywords.ON_FAILURE.keySet()));
    keys.put("outputs", StepSchema.expressions("Evaluated when the body reaches its end."));
    for (PhaseName phase : Keywords.PHASES) {
      keys.put(
          phase.word(),
          list(
              "A phase of the body: "
                  + phase.word()
                  + (changes(phase) ? "." : "; it changes nothing."),
              ref("step")));
    }
    keys.put("steps", list("The body, where it has no phases.", ref("step")));
    keys.put("extends", id("The skeleton whose steps are the body.", SchemaParts.KEBAB));
    keys.put(
        "fill",
        named(
            "By the id of a step of the skeleton: keys to set on it, steps that replace it, or omit.",
            schema("anyOf", List.of(ref("partialStep"), ref("steps"), schema("const", "omit")))));
    Map<String, Object> runbook =
        object(
            FileKind.RUNBOOK.meaning(),
            List.of("runbook", "title", "category", "owner", "target"),
            keys);
    runbook.put(
        "anyOf",
        Stream.concat(Stream.of(PhaseName.values()).map(PhaseName::word), Stream.of("extends"))
            .map(SchemaParts::required)
            .toList());
    definitions.put("runbook", runbook);
  }

  private static boolean changes(PhaseName phase) {
    return switch (phase) {
      case PREFLIGHT, DECIDE, VERIFY -> false;
      case STEPS, PROTECT, ACT -> true;
    };
  }

  private void skeleton() {
    String meaning = FileKind.SKELETON.meaning();
    Map<String, Object> keys =
        schema(
            "skeleton",
            id(meaning, SchemaParts.KEBAB),
            "summary",
            text("What it is for, in a sentence or two."),
            "steps",
            list("The body of the runbooks that extend it.", ref("partialStep")));
    definitions.put("skeleton", object(meaning, List.of("skeleton", "steps"), keys));
  }

  private void part(FileKind kind) {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put(kind.word(), id(kind.meaning(), SchemaParts.KEBAB));
    keys.put("title", text("The title that is shown; the id if left out."));
    keys.put("replaces", REPLACES);
    keys.put("region", text("The region of each call in this file that takes one and names none."));
    keys.put("summary", text("What it is for, in a sentence or two."));
    keys.put("parameters", parameters());
    keys.put("limits", limits());
    keys.put("steps", list("What it does.", ref("step")));
    if (kind == FileKind.BLOCK) {
      keys.put("outputs", StepSchema.expressions("What the caller reads of it."));
    }
    definitions.put(kind.word(), object(kind.meaning(), List.of(kind.word(), "steps"), keys));
  }

  private static Map<String, Object> parameters() {
    return named("Name to type; expressions read params.NAME.", ref("parameter"));
  }

  private static Map<String, Object> limits() {
    Map<String, Object> limit =
        object(
            "A threshold, or the file that declares it.",
            List.of(),
            schema(
                "type", word("What it holds.", List.of("int", "number", "duration")),
                "default", anything("Its value, unless tasuki.yml sets another."),
                "min", anything("The least value that can be set."),
                "max", anything("The largest value that can be set."),
                "description", text("The text that is shown."),
                "from", id("The runbook, block or guard that declares it.", SchemaParts.KEBAB)));
    limit.put(
        "oneOf", List.of(SchemaParts.required("type", "default"), SchemaParts.required("from")));
    return named("Thresholds that tasuki.yml can set; expressions read limits.NAME.", limit);
  }

  private static Map<String, Object> field(String preset) {
    return schema(
        "type", word("What it holds.", Keywords.TYPES.keySet()),
        "of", word("What a list holds.", Keywords.TYPES.keySet()),
        "description", text("The text that is shown."),
        "default", anything(preset),
        "optional", bool("It may be absent: expressions see an optional."),
        "choices", schema("description", "The only values.", "type", List.of("array", "string")),
        "pattern", text("RE2, over the whole value."),
        "min", anything("The least value, or length of a text or list."),
        "max", anything("The largest value, or length of a text or list."));
  }

  private static Map<String, Object> trigger() {
    Map<String, Object> trigger =
        object(
            "What starts it without a person.",
            List.of("source"),
            schema(
                "source",
                word("Where it comes from.", Keywords.SOURCES),
                "when",
                text("An expression over \"alert\"."),
                "target",
                text("The name of the target, usually a template over \"alert\"."),
                "with",
                schema("description", "Parameters; templates over \"alert\".", "type", "object"),
                "cron",
                text("With source schedule: five fields, \"0 3 * * 1\"."),
                "zone",
                text("With source schedule: its time zone, such as Asia/Tokyo."),
                "jitter",
                text("With source schedule: a run begins up to so much later."),
                "overlap",
                word(
                    "With source schedule: if the run before is still open.",
                    Keywords.OVERLAPS.keySet()),
                "catch-up",
                text("With source schedule: how late a run may begin after an outage."),
                "paused",
                bool("With source schedule: it starts nothing."),
                "otherwise",
                bool("Takes only the alerts that start no other runbook."),
                "start",
                word("The most that it may start.", Keywords.STARTS.keySet())));
    Map<String, Object> schedule =
        schema("properties", schema("source", schema("const", Keywords.SCHEDULE)));
    trigger.put("if", schedule);
    trigger.put("then", SchemaParts.required("cron", "zone"));
    trigger.put(
        "else",
        schema(
            "not",
            schema(
                "anyOf",
                Stream.of("cron", "zone", "jitter", "overlap", "catch-up", "paused")
                    .map(SchemaParts::required)
                    .toList())));
    return trigger;
  }
}
