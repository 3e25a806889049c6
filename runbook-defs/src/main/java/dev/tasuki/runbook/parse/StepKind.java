package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.parse.step.ActionParser;
import dev.tasuki.runbook.parse.step.AskParser;
import dev.tasuki.runbook.parse.step.ChooseParser;
import dev.tasuki.runbook.parse.step.FlowParser;
import dev.tasuki.runbook.parse.step.GroupParser;
import dev.tasuki.runbook.parse.step.RunParser;
import dev.tasuki.runbook.parse.step.StepParser;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Entry;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kind of a step, identified by one key. A loop is a group with a {@code foreach}. */
public enum StepKind {
  ACTION("action", "Calls an action of the catalogue."),
  RUN("run", "Runs a block, copied in here, or another runbook as a child with its own gates."),
  GROUP("steps", "A group: steps in order, under one gate, lock or timeout."),
  LOOP("foreach", "The steps beside it, for each item of a list."),
  PARALLEL("parallel", "Steps at the same time; all are awaited."),
  CHOOSE("choose", "The first case whose \"when\" holds; \"otherwise\" if none does."),
  ASK("ask", "A form, or work for a person; one answer."),
  WAIT("wait", "Waits for a duration, or until a timestamp."),
  SET("set", "Names values, read as vars.NAME."),
  ASSERT("assert", "Goes on only if the expression holds."),
  FINISH("finish", "Ends the run with an outcome.");

  public static final List<StepKind> ALL = List.of(values());

  private static final List<String> WORDS =
      ALL.stream().filter(kind -> kind != LOOP).map(StepKind::word).toList();

  /** Those that can be under a gate, guards, locks, a target and a {@code finally}. */
  static final List<StepKind> COVERING = List.of(ACTION, RUN, GROUP, LOOP, PARALLEL, CHOOSE);

  private final String word;
  private final String meaning;

  StepKind(String word, String meaning) {
    this.word = word;
    this.meaning = meaning;
  }

  /** The key that makes a step this kind; {@code foreach} stands beside {@code steps}. */
  public String word() {
    return word;
  }

  /** One sentence. */
  public String meaning() {
    return meaning;
  }

  public Optional<Step> read(StepParser steps, Step.Head head, MappingReader reader) {
    return switch (this) {
      case ACTION -> new ActionParser(steps).action(head, reader);
      case RUN -> new RunParser(steps).run(head, reader);
      case GROUP -> Optional.of(new GroupParser(steps).group(head, reader));
      case LOOP -> new GroupParser(steps).loop(head, reader);
      case PARALLEL -> Optional.of(new GroupParser(steps).parallel(head, reader));
      case CHOOSE -> Optional.of(new ChooseParser(steps).choose(head, reader));
      case ASK -> new AskParser(steps.file).ask(head, reader);
      case WAIT -> new FlowParser(steps.file).pause(head, reader);
      case SET -> Optional.of(new FlowParser(steps.file).set(head, reader));
      case ASSERT -> new FlowParser(steps.file).assertion(head, reader);
      case FINISH -> new FlowParser(steps.file).finish(head, reader);
    };
  }

  /** Whether a guard may have it. */
  public boolean inGuards() {
    return switch (this) {
      case ACTION, RUN, GROUP, PARALLEL, CHOOSE, SET, ASSERT -> true;
      case LOOP, ASK, WAIT, FINISH -> false;
    };
  }

  /** Whether a step may stand in a guard, or in a block that a guard runs. */
  public static boolean readsOnly(Step step) {
    return switch (step) {
      case Step.Action action ->
          action.until().isEmpty() && action.probe().isEmpty() && isBare(action.cover());
      case Step.Block _, Step.Group _, Step.Parallel _, Step.Choose _ -> isBare(step.cover());
      case Step.Set _, Step.Assert _ -> true;
      case Step.Run _, Step.Loop _, Step.Ask _, Step.Wait _, Step.Finish _ -> false;
    };
  }

  private static boolean isBare(Cover cover) {
    return cover.gate().isEmpty()
        && cover.guards().isEmpty()
        && cover.allLocks().isEmpty()
        && cover.lastly().isEmpty();
  }

  /** The kinds that have a key of their own. */
  public static List<String> words() {
    return WORDS;
  }

  /** The keys of a step that say what it does; {@code wait} beside {@code run} does not. */
  public static List<Entry> found(List<Entry> entries) {
    boolean run = entries.stream().anyMatch(entry -> entry.name().equals(RUN.word));
    return entries.stream()
        .filter(entry -> words().contains(entry.name()))
        .filter(entry -> !(run && entry.name().equals(WAIT.word)))
        .toList();
  }

  public static Optional<StepKind> of(Entry key, List<Entry> entries) {
    boolean loop = entries.stream().anyMatch(entry -> entry.name().equals(LOOP.word));
    return Arrays.stream(values())
        .filter(kind -> kind.word.equals(key.name()))
        .map(kind -> kind == GROUP && loop ? LOOP : kind)
        .findFirst();
  }
}
