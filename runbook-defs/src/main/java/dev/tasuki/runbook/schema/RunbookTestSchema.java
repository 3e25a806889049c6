package dev.tasuki.runbook.schema;

import static dev.tasuki.runbook.schema.SchemaParts.bool;
import static dev.tasuki.runbook.schema.SchemaParts.duration;
import static dev.tasuki.runbook.schema.SchemaParts.id;
import static dev.tasuki.runbook.schema.SchemaParts.list;
import static dev.tasuki.runbook.schema.SchemaParts.object;
import static dev.tasuki.runbook.schema.SchemaParts.ref;
import static dev.tasuki.runbook.schema.SchemaParts.schema;
import static dev.tasuki.runbook.schema.SchemaParts.text;
import static dev.tasuki.runbook.schema.SchemaParts.word;

import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.Keywords;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tests of runbooks, and texts in other languages. */
final class RunbookTestSchema {
  private static final String TREE = "object";

  private RunbookTestSchema() {}

  static void define(Map<String, Object> definitions) {
    definitions.put(
        "test",
        object(
            FileKind.TEST.meaning(),
            List.of("test", "cases"),
            schema(
                "test", id("The runbook that is tested.", SchemaParts.KEBAB),
                "given", object("Holds for all cases; a case's own wins.", List.of(), setting()),
                "cases", list("The cases.", ref("testCase")))));
    Map<String, Object> test = new LinkedHashMap<>();
    test.put("name", text("A sentence about behaviour."));
    test.putAll(setting());
    test.put("expect", ref("expect"));
    definitions.put("testCase", object("A case.", List.of("name", "expect"), test));
    definitions.put("expect", expect());
    definitions.put("person", person());
    definitions.put(
        "texts",
        schema(
            "description",
            FileKind.TEXTS.meaning(),
            "type",
            TREE,
            "required",
            List.of("texts"),
            "properties",
            schema(
                "texts",
                id("The language, such as ja.", "^[a-z]{2}$"),
                "words",
                schema(
                    "description",
                    "The phrases of translated(…), by their English.",
                    "type",
                    "object",
                    "additionalProperties",
                    text("In Japanese."))),
            "additionalProperties",
            text("A text, by its key, such as title or replace.gate.")));
  }

  private static Map<String, Object> setting() {
    return schema(
        "params",
        schema("description", "Parameters of the run.", "type", TREE),
        "mode",
        word(
            "How far it goes; execute if left out.",
            Arrays.stream(Mode.values()).map(Mode::word).toList()),
        "target",
        object(
            "Where it runs.",
            List.of("name"),
            schema(
                "name", text("Its name."),
                "kind", word("Its kind.", Keywords.TARGETS.keySet()),
                "account", text("The account's name."),
                "id", text("The account's twelve digits."),
                "eks", text("EKS's name of the cluster."),
                "region", text("Its region."),
                "environment", text("Its environment; production if left out."),
                "owner", text("The group that owns it."))),
        "now",
        text("When the run starts: 2026-11-22T09:00:00Z."),
        "requester",
        text("Who asked for the run."),
        "reason",
        text("Why."),
        "incident",
        text("The incident that the run belongs to."),
        "drill",
        bool("Whether it is practice."),
        "answers",
        schema(
            "description",
            "By step id, guard or action: an output, { error }, { crash, then }, or a list of"
                + " them.",
            "type",
            TREE),
        "responders",
        list("What approvers and responders do, in order.", ref("person")),
        "more-responders",
        list("The same, after what is given for all cases.", ref("person")),
        "alert",
        object(
            "An alert that the triggers are asked about; nothing is run.",
            List.of(),
            schema(
                "name",
                text("Its name, the label alertname."),
                "source",
                word("Where it comes from.", Keywords.SOURCES),
                "severity",
                text("critical, high, medium, low or info."),
                "account",
                text("The id of its AWS account."),
                "region",
                text("Its AWS region."),
                "cluster",
                text("The ARN or name of its cluster."),
                "resources",
                list("What it is about.", text("An ARN or id.")),
                "detail",
                schema("description", "The source's own fields.", "type", TREE),
                "labels",
                schema("description", "Its labels.", "type", TREE),
                "annotations",
                schema("description", "Its annotations.", "type", TREE))));
  }

  private static Map<String, Object> expect() {
    return object(
        "What came of it.",
        List.of(),
        schema(
            "outcome",
            word(
                "How it ended.",
                Arrays.stream(RunState.values())
                    .filter(RunState::outcome)
                    .map(RunState::word)
                    .toList()),
            "verified",
            schema(
                "description", "Whether it has measured that the harm is gone.", "type", "boolean"),
            "ran",
            steps("Changes that succeeded, in order."),
            "undone",
            steps("Steps that were undone, in order."),
            "finally",
            steps("Steps of a finally that ran, in order."),
            "message",
            text("What its message contains."),
            "asked",
            steps("Gates and forms, in order."),
            "reads",
            steps("Reads, in order."),
            "failed-rollbacks",
            steps("Changes whose undo failed; [] if left out."),
            "outputs",
            schema("description", "Name to value.", "type", TREE),
            "states",
            schema("description", "Step to state.", "type", TREE),
            "within",
            duration("Virtual time at most."),
            "inputs",
            schema("description", "Action to inputs that it was called with.", "type", TREE),
            "proposes",
            schema(
                "description",
                "What the run proposes last: { runbook, params, title }, or false.",
                "type",
                List.of(TREE, "boolean")),
            "starts",
            schema(
                "description",
                "What the alert starts: { target, start, params }, or false.",
                "type",
                List.of(TREE, "boolean"))));
  }

  private static Map<String, Object> steps(String description) {
    return list(description, text("A step's path, such as each.0/drain."));
  }

  private static Map<String, Object> person() {
    return object(
        "Something that a person does.",
        List.of("at"),
        schema(
            "at",
            text("The path of the step that asks or is held."),
            "by",
            text("Who."),
            "after",
            duration("How long they take."),
            "approve",
            bool("The answer at a gate."),
            "answer",
            schema("description", "The fields of a form.", "type", TREE),
            "choose",
            word(
                "How a held step is moved on.",
                List.of("retry", "skip", "done", "undo", "abort", "extend", "end-now")),
            "pause",
            duration("Pauses the run for so long, and resumes it."),
            "silent",
            bool("Nobody answers."),
            "reason",
            text("Why."),
            "for",
            duration("With extend: how much longer the change stays."),
            "leave",
            bool("With abort: what was changed is left."),
            "fields",
            schema("description", "With done: the step's output.", "type", TREE),
            "proof",
            text("With done: where it can be seen."),
            "input",
            schema("description", "With retry: inputs that change.", "type", TREE)));
  }
}
