package dev.tasuki.runbook.link;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.parameter.ParameterReading;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.runbook.parse.Sources;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.TypedJson;
import dev.tasuki.values.yaml.YamlNode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives every input the value that its type wants, now that all files are there to ask for it: text
 * keeps the letters that it is written with. See {@link TypedJson}. A parameter that is given under
 * its former name gets its present one.
 */
final class TypedInputs extends Rewriting {
  private final Catalogue catalogue;
  private final Directory directory;
  private final Sources sources;
  private boolean changed;

  private TypedInputs(ParsedRunbook file, Catalogue catalogue, Directory directory) {
    this.catalogue = catalogue;
    this.directory = directory;
    this.sources = file.sources().with(List.of());
  }

  /** Finds the type that an input of this name wants; empty if it is not known. */
  @FunctionalInterface
  private interface Wanted {
    Optional<ValueType> type(String input);
  }

  /** The file with such inputs; itself, where they all are so already. */
  static ParsedRunbook of(ParsedRunbook file, Catalogue catalogue, Directory directory) {
    return new TypedInputs(file, catalogue, directory).rewritten(file);
  }

  private ParsedRunbook rewritten(ParsedRunbook file) {
    RunbookDefinition before = file.definition();
    List<Trigger> triggers =
        before.triggers().stream().map(one -> trigger(one, before.parameters())).toList();
    List<Phase> body = body(before);
    Cover cover = cover(before.cover());
    List<GuardUse> premise = before.premise().stream().map(this::guard).toList();
    if (!changed) {
      return file;
    }
    RunbookDefinition after =
        new RunbookDefinition(
            before.id(),
            before.title(),
            before.category(),
            before.owner(),
            before.summary(),
            before.draft(),
            before.symptoms(),
            before.target(),
            before.maxDuration(),
            before.parameters(),
            triggers,
            cover,
            premise,
            before.temporary(),
            before.outputs(),
            body);
    sources.same(after, before);
    return new ParsedRunbook(file.kind(), after, sources, file.broken());
  }

  @Override
  void made(Object now, Object before) {
    sources.same(now, before);
  }

  @Override
  Optional<Step> own(Step step) {
    return Optional.of(
        switch (step) {
          case Step.Action action -> action(action);
          case Step.Run run ->
              new Step.Run(
                  run.head(),
                  run.runbook(),
                  arguments(run, run.with(), parameters(run.runbook()), "with"),
                  run.mode(),
                  run.await(),
                  run.cover());
          case Step.Block block ->
              new Step.Block(
                  block.head(),
                  block.block(),
                  arguments(block, block.with(), block.parameters(), "with"),
                  block.parameters(),
                  block.steps(),
                  block.outputs(),
                  block.cover());
          case Step.Finish finish ->
              new Step.Finish(
                  finish.head(),
                  finish.outcome(),
                  finish.message(),
                  finish.next(),
                  arguments(
                      finish,
                      finish.with(),
                      finish.next().map(this::parameters).orElse(List.of()),
                      "finish",
                      "with"),
                  finish.verified(),
                  finish.fix(),
                  finish.finding(),
                  finish.offer());
          case Step.Leaf _, Step.Composite _ -> step;
        });
  }

  private Step action(Step.Action action) {
    return new ActionBuilder(action)
        .with(typed(action, action.with(), of(action.action(), action.with()), "with"))
        .probe(
            action
                .probe()
                .map(probe ->
                    new Probe(
                        probe.action(),
                        typed(
                            action,
                            probe.with(),
                            of(probe.action(), probe.with()),
                            "probe",
                            "with"),
                        probe.happened())))
        .build();
  }

  @Override
  GuardUse guard(GuardUse use) {
    List<Parameter> parameters =
        directory.guard(use.guard()).map(file -> file.definition().parameters()).orElse(List.of());
    GuardUse now = new GuardUse(use.guard(), arguments(use, use.with(), parameters, use.guard()));
    made(now, use);
    return now;
  }

  private Trigger trigger(Trigger trigger, List<Parameter> parameters) {
    Trigger now =
        new Trigger(
            trigger.source(),
            trigger.when(),
            trigger.target(),
            arguments(trigger, trigger.with(), parameters, "with"),
            trigger.start(),
            trigger.schedule(),
            trigger.otherwise());
    made(now, trigger);
    return now;
  }

  private Wanted of(String action, SortedMap<String, Object> with) {
    return input -> {
      Optional<ActionContract<?, ?>> contract = catalogue.find(action);
      return contract.isPresent() && contract.get().choose(with) instanceof ContractFacts facts
          ? facts.schema().input(input).map(ContractSchema.Input::type)
          : Optional.empty();
    };
  }

  private List<Parameter> parameters(Template runbook) {
    return directory
        .runnable(runbook.text())
        .map(file -> file.definition().parameters())
        .orElse(List.of());
  }

  private static Wanted of(List<Parameter> parameters) {
    return input ->
        parameters.stream()
            .filter(parameter -> parameter.names().contains(input))
            .map(ParameterReading::typeOf)
            .findFirst();
  }

  private SortedMap<String, Object> arguments(
      Object part, SortedMap<String, Object> with, List<Parameter> parameters, String... path) {
    SortedMap<String, Object> renamed =
        ParameterValues.renamed(parameters, typed(part, with, of(parameters), path));
    changed |= !renamed.equals(with);
    return renamed;
  }

  private SortedMap<String, Object> typed(
      Object part, SortedMap<String, Object> with, Wanted wanted, String... path) {
    SortedMap<String, Object> typed = new TreeMap<>(with);
    for (String name : with.keySet()) {
      String[] below = Stream.concat(Arrays.stream(path), Stream.of(name)).toArray(String[]::new);
      Optional<YamlNode> node = sources.node(part, below).filter(TypedJson::dependsOnType);
      if (node.isPresent()) {
        wanted.type(name).ifPresent(type -> typed.put(name, TypedJson.of(node.get(), type)));
      }
    }
    changed |= !typed.equals(with);
    return typed;
  }
}
