package dev.tasuki.cli.importer.draft;

import static dev.tasuki.cli.importer.draft.DraftStep.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns the labelled parts of a document into control flow. A responder chooses between
 * alternatives, and confirms conditional changes.
 */
public final class Alternatives {
  private static final String NONE = "none";

  private final Draft draft;

  /** How a part relates to those beside it. */
  public enum Relation {
    ALWAYS,
    CONDITIONAL,
    FIRST_OPTION,
    NEXT_OPTION,
    /** "Or …": an alternative to the part before it, whatever that is called. */
    INSTEAD;

    public static Relation of(String label) {
      if (ProseWords.OPTION.in(label)) {
        return ProseWords.FIRST_OPTION.in(label) ? FIRST_OPTION : NEXT_OPTION;
      }
      if (ProseWords.INSTEAD.in(label)) {
        return INSTEAD;
      }
      return ProseWords.ONLY_IF.in(label) ? CONDITIONAL : ALWAYS;
    }

    public boolean isAlternative() {
      return this != ALWAYS && this != CONDITIONAL;
    }
  }

  /** Steps under one heading, sentence or comment, which is their label. */
  public record Part(String label, Relation relation, List<DraftStep> steps) {
    public Part {
      label = DraftText.line(DraftText.masked(label), 100);
      steps = List.copyOf(steps);
    }

    public static Part of(String label, List<DraftStep> steps) {
      return new Part(label, Relation.of(label), steps).askedIfItChanges();
    }

    /** A condition before steps that only read needs no form. */
    public Part askedIfItChanges() {
      boolean harmless = relation == Relation.CONDITIONAL && !anyGate(steps);
      return harmless ? new Part(label, Relation.ALWAYS, steps) : this;
    }

    /** One of a list that is introduced as "one of the following". */
    public static Part option(String label, boolean first, List<DraftStep> steps) {
      return new Part(label, first ? Relation.FIRST_OPTION : Relation.NEXT_OPTION, steps);
    }
  }

  private record Option(String label, List<DraftStep> steps) {}

  public Alternatives(Draft draft) {
    this.draft = draft;
  }

  private static boolean anyGate(List<DraftStep> steps) {
    return DraftStep.in(steps).anyMatch(step -> step.keys.containsKey("gate"));
  }

  /** The steps of parts that follow each other. */
  public List<DraftStep> arranged(List<Part> parts) {
    List<DraftStep> steps = new ArrayList<>();
    int at = 0;
    while (at < parts.size()) {
      int end = endOfChoice(parts, at);
      List<Option> options = options(parts.subList(at, end));
      if (options.size() > 1) {
        steps.addAll(choice(options));
      } else if (parts.get(at).relation() == Relation.ALWAYS) {
        steps.addAll(options.getFirst().steps());
      } else {
        steps.addAll(ifNeeded(options.getFirst()));
      }
      at = end;
    }
    return steps;
  }

  /**
   * A numbered option includes everything up to the next option. The last option includes the
   * changes that follow it, so that they do not run after another option, unless the text says
   * "afterwards".
   */
  private static int endOfChoice(List<Part> parts, int first) {
    Relation begins = parts.get(first).relation();
    boolean numbered = begins == Relation.FIRST_OPTION || begins == Relation.NEXT_OPTION;
    boolean open = true;
    int end = first + 1;
    for (int at = end; at < parts.size(); at++) {
      Part part = parts.get(at);
      if (part.relation() == Relation.FIRST_OPTION
          || (!numbered && part.relation() != Relation.INSTEAD)) {
        break;
      }
      open = part.relation().isAlternative() || (open && !ProseWords.AFTERWARDS.in(part.label()));
      if (part.relation().isAlternative()
          || (open && part.relation() == Relation.ALWAYS && anyGate(part.steps()))) {
        end = at + 1;
      }
    }
    return end;
  }

  private List<Option> options(List<Part> parts) {
    List<Option> options = new ArrayList<>();
    for (Part part : parts) {
      Option own = new Option(labelOf(part), new ArrayList<>(part.steps()));
      if (options.isEmpty() || part.relation().isAlternative()) {
        options.add(own);
      } else {
        boolean asked = part.relation() == Relation.CONDITIONAL;
        options.getLast().steps().addAll(asked ? ifNeeded(own) : part.steps());
      }
    }
    return options;
  }

  /** If the label says no more than "or", the responder sees the step's title instead. */
  private static String labelOf(Part part) {
    return part.label().isEmpty() || ProseWords.BARE_OR.in(part.label())
        ? DraftStep.in(part.steps())
            .filter(step -> step.keys.containsKey("title"))
            .map(step -> String.valueOf(step.keys.get("title")))
            .findFirst()
            .orElse(part.label())
        : part.label();
  }

  /** Tells apart options that have the same label. */
  private static Optional<String> firstCommand(Option option) {
    return DraftStep.in(option.steps())
        .map(step -> step.command)
        .filter(command -> !command.isEmpty())
        .findFirst()
        .map(command -> DraftText.line(DraftText.masked(DraftText.readable(command)), 60));
  }

  private List<DraftStep> ifNeeded(Option only) {
    DraftStep ask =
        draft
            .ask(
                "section",
                draft.text("draft.ask.section", only.label()),
                map("needed", map("type", "bool")))
            .decide(draft.text("draft.todo.section", only.label()));
    return List.of(
        ask,
        new DraftStep()
            .set("title", only.label())
            .set("when", new DraftStep.Condition("steps." + ask.id() + ".needed"))
            .set("steps", only.steps()));
  }

  private List<DraftStep> choice(List<Option> options) {
    List<String> answers = new ArrayList<>();
    StringBuilder text = new StringBuilder(draft.text("draft.ask.choice", NONE));
    for (Option option : options) {
      answers.add(String.valueOf(answers.size() + 1));
      text.append('\n').append(answers.getLast()).append(": ").append(option.label());
      if (options.stream().filter(other -> other.label().equals(option.label())).count() > 1) {
        firstCommand(option).ifPresent(command -> text.append(" (").append(command).append(')'));
      }
    }
    answers.add(NONE);
    DraftStep ask =
        draft
            .ask(
                "choice", text.toString(), map("option", map("type", "string", "choices", answers)))
            .decide(draft.text("draft.todo.choice"));
    List<Object> cases = new ArrayList<>();
    for (Option option : options) {
      String chosen =
          "steps." + ask.id() + ".option == " + DraftText.expression(answers.get(cases.size()));
      cases.add(
          map(
              "when", new DraftStep.Condition(chosen),
              "title", option.label(),
              "steps", option.steps()));
    }
    return List.of(ask, new DraftStep().set("choose", cases).set("otherwise", List.of()));
  }
}
