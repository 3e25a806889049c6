package dev.tasuki.runbook.definition;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One step of a body; the wire name of each kind is the key that makes it one. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Step.Action.class, name = "action"),
  @JsonSubTypes.Type(value = Step.Run.class, name = "run"),
  @JsonSubTypes.Type(value = Step.Block.class, name = "block"),
  @JsonSubTypes.Type(value = Step.Group.class, name = "steps"),
  @JsonSubTypes.Type(value = Step.Loop.class, name = "foreach"),
  @JsonSubTypes.Type(value = Step.Parallel.class, name = "parallel"),
  @JsonSubTypes.Type(value = Step.Choose.class, name = "choose"),
  @JsonSubTypes.Type(value = Step.Ask.class, name = "ask"),
  @JsonSubTypes.Type(value = Step.Wait.class, name = "wait"),
  @JsonSubTypes.Type(value = Step.Set.class, name = "set"),
  @JsonSubTypes.Type(value = Step.Assert.class, name = "assert"),
  @JsonSubTypes.Type(value = Step.Finish.class, name = "finish")
})
@LeavesOutEmpty
public sealed interface Step {
  Head head();

  /**
   * The name in paths: the id, or the kind's key and its number among such steps of the file, such
   * as {@code assert-2}.
   */
  default String name() {
    return head().name();
  }

  /** What covers it and all inside; nothing where its kind takes none. */
  default Cover cover() {
    return Cover.NONE;
  }

  default Optional<Gate> gate() {
    return cover().gate();
  }

  /** The wire name of its kind. */
  default String kind() {
    return Stream.of(Step.class.getAnnotation(JsonSubTypes.class).value())
        .filter(type -> type.value().isInstance(this))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** The steps directly inside, without those of its {@code undo} and its {@code finally}. */
  default List<Step> children() {
    return parts().stream().flatMap(List::stream).toList();
  }

  /** The children by the lists that run in order: one for each branch or case. */
  default List<List<Step>> parts() {
    return switch (this) {
      case Leaf _ -> List.of();
      case Block block -> List.of(block.steps);
      case Group group -> List.of(group.steps);
      case Loop loop -> List.of(loop.steps);
      case Parallel parallel -> parallel.branches.stream().map(List::of).toList();
      case Choose choose ->
          Stream.concat(choose.cases.stream().map(Case::steps), Stream.of(choose.otherwise))
              .toList();
    };
  }

  /** A copy with this head, and with this cover if its kind takes one. */
  Step copy(Head head, Cover cover);

  /**
   * What all steps have.
   *
   * @param name see {@link Step#name}
   * @param named whether the author gave it as id
   * @param onFailure in force here, after inheritance
   */
  record Head(
      String name,
      boolean named,
      Optional<Template> title,
      Optional<Expression> when,
      OnFailure onFailure) {
    /** Of a step that has an id, and neither title nor condition. */
    public static Head of(String id, OnFailure onFailure) {
      return new Head(id, true, Optional.empty(), Optional.empty(), onFailure);
    }
  }

  /** A step without children. */
  sealed interface Leaf extends Step {}

  /** A step with steps inside that may be late as a whole. */
  sealed interface Composite extends Step permits Group, Loop, Parallel, Choose {
    /** Wall clock from its own gate's decision on, users and holds included. */
    Optional<Template> timeout();

    OnTimeout onTimeout();
  }

  /**
   * Calls an action of the catalogue.
   *
   * @param with input name → JSON value whose strings are templates
   * @param keep name → expression over {@code result}: if any, only these are the output
   * @param evidence title under which input and full answer are sealed
   * @param timeout all attempts together, without users; the catalogue's if absent; a duration or a
   *     template
   * @param undo absent: the catalogue's
   * @param risk higher than the catalogue's
   */
  record Action(
      Head head,
      String action,
      SortedMap<String, Object> with,
      Optional<Until> until,
      SortedMap<String, Expression> keep,
      Optional<Template> evidence,
      Cover cover,
      Optional<Template> timeout,
      Optional<Undo> undo,
      Optional<Probe> probe,
      Optional<Risk> risk)
      implements Leaf {
    public Action {
      with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
      keep = Collections.unmodifiableSortedMap(new TreeMap<>(keep));
    }

    /** Whether it reads until something holds, by its own condition or by a waiter of AWS. */
    public boolean waits() {
      return until.isPresent() || !with.getOrDefault("waiter", "").equals("");
    }

    /** Of an {@code aws.call}: such as {@code ec2 StopInstances}. */
    public Optional<String> awsOperation() {
      return action.equals("aws.call") && with.containsKey("operation")
          ? Optional.of(with.get("service") + " " + with.get("operation"))
          : Optional.empty();
    }

    @Override
    public Action copy(Head head, Cover cover) {
      return new Action(
          head, action, with, until, keep, evidence, cover, timeout, undo, probe, risk);
    }
  }

  /**
   * Runs another runbook as a child with its own gates. In a file that is not linked yet it may
   * also name a block.
   *
   * @param runbook an id; a template only with mode {@code diagnose} or {@code propose}
   * @param mode the caller's if absent
   * @param await whether its end is awaited
   */
  record Run(
      Head head,
      Template runbook,
      SortedMap<String, Object> with,
      Optional<ChildMode> mode,
      boolean await,
      Cover cover)
      implements Leaf {
    public Run {
      with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
    }

    @Override
    public Run copy(Head head, Cover cover) {
      return new Run(head, runbook, with, mode, await, cover);
    }
  }

  /**
   * A building block, copied in. Its inside is a scope of its own.
   *
   * @param with templates over the scope around it
   */
  record Block(
      Head head,
      String block,
      SortedMap<String, Object> with,
      List<Parameter> parameters,
      List<Step> steps,
      SortedMap<String, Expression> outputs,
      Cover cover)
      implements Step {
    public Block {
      with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
      parameters = List.copyOf(parameters);
      steps = List.copyOf(steps);
      outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    }

    @Override
    public Block copy(Head head, Cover cover) {
      return new Block(head, block, with, parameters, steps, outputs, cover);
    }
  }

  /** Steps in order. */
  record Group(
      Head head, List<Step> steps, Cover cover, Optional<Template> timeout, OnTimeout onTimeout)
      implements Composite {
    public Group {
      steps = List.copyOf(steps);
    }

    @Override
    public Group copy(Head head, Cover cover) {
      return new Group(head, steps, cover, timeout, onTimeout);
    }
  }

  /**
   * Steps for each item of a list.
   *
   * @param as the item's name inside
   * @param atMost items at once, from 1
   * @param max items; a longer list fails the step
   * @param stopAfter failed or held items after which no other is begun, from 1
   * @param waves how many items each wave has; the last size is repeated. Empty for a single wave
   * @param tolerate how many items may fail without holding the run or counting for {@code
   *     stopAfter}
   * @param repeats why its list may have equal items, although it changes things
   */
  record Loop(
      Head head,
      Expression in,
      String as,
      int atMost,
      int max,
      int stopAfter,
      List<Step> steps,
      Cover cover,
      Optional<Template> timeout,
      OnTimeout onTimeout,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ItemCount> waves,
      Optional<ItemCount> tolerate,
      Optional<String> repeats)
      implements Composite {
    public Loop {
      steps = List.copyOf(steps);
      waves = List.copyOf(waves);
    }

    /** One that has a single wave, and tolerates no failure. */
    public Loop(
        Head head,
        Expression in,
        String as,
        int atMost,
        int max,
        int stopAfter,
        List<Step> steps,
        Cover cover,
        Optional<Template> timeout,
        OnTimeout onTimeout) {
      this(
          head,
          in,
          as,
          atMost,
          max,
          stopAfter,
          steps,
          cover,
          timeout,
          onTimeout,
          List.of(),
          Optional.empty(),
          Optional.empty());
    }

    /** The size of each wave of so many items. */
    public List<Integer> waveSizes(int items) {
      List<Integer> sizes = new ArrayList<>();
      for (int left = items; left > 0; left -= sizes.getLast()) {
        int size =
            waves.isEmpty() ? items : waves.get(Math.min(sizes.size(), waves.size() - 1)).of(items);
        sizes.add(Math.clamp(size, 1, left));
      }
      return sizes;
    }

    /** How many of so many items may fail. */
    public int tolerated(int items) {
      return tolerate.map(it -> it.of(items)).orElse(0);
    }

    @Override
    public Loop copy(Head head, Cover cover) {
      return copy(head, cover, steps);
    }

    public Loop copy(Head head, Cover cover, List<Step> steps) {
      return new Loop(
          head, in, as, atMost, max, stopAfter, steps, cover, timeout, onTimeout, waves, tolerate,
          repeats);
    }
  }

  /** Branches at the same time; all are awaited. */
  record Parallel(
      Head head, List<Step> branches, Cover cover, Optional<Template> timeout, OnTimeout onTimeout)
      implements Composite {
    public Parallel {
      branches = List.copyOf(branches);
    }

    @Override
    public Parallel copy(Head head, Cover cover) {
      return new Parallel(head, branches, cover, timeout, onTimeout);
    }
  }

  /** The first case that holds. */
  record Choose(
      Head head,
      List<Case> cases,
      List<Step> otherwise,
      Cover cover,
      Optional<Template> timeout,
      OnTimeout onTimeout)
      implements Composite {
    public Choose {
      cases = List.copyOf(cases);
      otherwise = List.copyOf(otherwise);
    }

    @Override
    public Choose copy(Head head, Cover cover) {
      return new Choose(head, cases, otherwise, cover, timeout, onTimeout);
    }

    public Choose withCases(List<Case> cases, List<Step> otherwise) {
      return new Choose(head, cases, otherwise, cover, timeout, onTimeout);
    }
  }

  /** One case of a {@link Choose}. */
  record Case(Expression when, Optional<Template> title, List<Step> steps) {
    public Case {
      steps = List.copyOf(steps);
    }
  }

  /**
   * A form, or work for a person; one answer.
   *
   * @param who groups with {@code @}, anybody of which may answer
   * @param checklist every item is ticked in an answer
   * @param within a duration or a template giving one; unbounded if absent
   */
  record Ask(
      Head head,
      Template text,
      List<String> who,
      List<FormField> fields,
      List<Template> checklist,
      Optional<Template> within,
      OnTimeout onTimeout)
      implements Leaf {
    public Ask {
      who = List.copyOf(who);
      fields = List.copyOf(fields);
      checklist = List.copyOf(checklist);
    }

    /** The same, asked of these. */
    public Ask asking(List<String> others) {
      return new Ask(head, text, others, fields, checklist, within, onTimeout);
    }

    @Override
    public Ask copy(Head head, Cover cover) {
      return new Ask(head, text, who, fields, checklist, within, onTimeout);
    }
  }

  /**
   * Waits.
   *
   * @param time a duration, or a template giving a duration or timestamp; at most 400 days
   */
  record Wait(Head head, Template time) implements Leaf {

    @Override
    public Wait copy(Head head, Cover cover) {
      return new Wait(head, time);
    }
  }

  /** Names values: {@code vars.NAME}. */
  record Set(Head head, SortedMap<String, Expression> values) implements Leaf {
    public Set {
      values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    @Override
    public Set copy(Head head, Cover cover) {
      return new Set(head, values);
    }
  }

  /** Goes on only if the condition holds; otherwise unwinds and ends {@code refused}, or holds. */
  record Assert(Head head, Expression condition, Template message) implements Leaf {

    @Override
    public Assert copy(Head head, Cover cover) {
      return new Assert(head, condition, message);
    }
  }

  /**
   * Ends the run.
   *
   * @param next runbook that is proposed to users; only with {@code handed-over}
   * @param with its parameters
   * @param verified whether it was measured that the harm is gone; only with {@code done}
   * @param fix names what an execution of this runbook, or of {@code next}, would do
   * @param finding what the run has found, as data
   * @param offer gives an offer of a diagnosis, in place of {@code next}, {@code with} and {@code
   *     fix}
   */
  record Finish(
      Head head,
      FinishOutcome outcome,
      Template message,
      Optional<Template> next,
      SortedMap<String, Object> with,
      Optional<Template> verified,
      Optional<Template> fix,
      Optional<FinishFinding> finding,
      Optional<Template> offer)
      implements Leaf {
    public Finish {
      with = Collections.unmodifiableSortedMap(new TreeMap<>(with));
    }

    /** Creates a finish step without a fix, finding or verification result. */
    public Finish(
        Head head,
        FinishOutcome outcome,
        Template message,
        Optional<Template> next,
        SortedMap<String, Object> with) {
      this(
          head,
          outcome,
          message,
          next,
          with,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    @Override
    public Finish copy(Head head, Cover cover) {
      return new Finish(head, outcome, message, next, with, verified, fix, finding, offer);
    }
  }
}
