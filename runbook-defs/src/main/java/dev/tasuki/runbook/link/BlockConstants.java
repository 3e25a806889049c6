package dev.tasuki.runbook.link;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Probe;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.runbook.parameter.ParameterValues;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a caller writes as a constant for a parameter of a block. In the caller's copy of the block
 * it is one too, where an action takes only constants: {@code kind: "${params.kind}"}.
 */
final class BlockConstants {
  private static final String PARAMETER = "params.";

  private final Catalogue catalogue;
  private final SortedMap<String, Object> values;

  private BlockConstants(Catalogue catalogue, SortedMap<String, Object> values) {
    this.catalogue = catalogue;
    this.values = values;
  }

  /** Of a file itself, whose parameters are given when it runs. */
  static BlockConstants none(Catalogue catalogue) {
    return new BlockConstants(catalogue, new TreeMap<>());
  }

  /** Of a block that is run here. */
  BlockConstants inside(List<Parameter> parameters, SortedMap<String, Object> with) {
    SortedMap<String, Object> known = new TreeMap<>();
    SortedMap<String, Object> renamed = ParameterValues.renamed(parameters, with);
    for (Parameter parameter : parameters) {
      Optional<Object> given = Optional.ofNullable(renamed.get(parameter.name()));
      (given.isPresent() ? given.flatMap(this::constant) : parameter.defaultValue())
          .ifPresent(value -> known.put(parameter.name(), value));
    }
    return new BlockConstants(catalogue, known);
  }

  private Optional<Object> constant(Object written) {
    if (written instanceof String text) {
      return TemplateText.parse(text).literal().isPresent() ? Optional.of(text) : named(text);
    }
    return written instanceof Number || written instanceof Boolean
        ? Optional.of(written)
        : Optional.empty();
  }

  /** The parameter's constant value, if the template consists of a single parameter reference. */
  private Optional<Object> named(String text) {
    return TemplateText.parse(text)
        .single()
        .map(code -> code.text().strip())
        .filter(code -> code.startsWith(PARAMETER))
        .map(code -> values.get(code.substring(PARAMETER.length())));
  }

  /** The action with its constant inputs; itself, where nothing is filled in. */
  Step.Action in(Step.Action action) {
    SortedMap<String, Object> with = filled(action.action(), action.with());
    Optional<Probe> probe =
        action
            .probe()
            .map(one -> new Probe(one.action(), filled(one.action(), one.with()), one.happened()));
    return with.equals(action.with()) && probe.equals(action.probe())
        ? action
        : new ActionBuilder(action).with(with).probe(probe).build();
  }

  private SortedMap<String, Object> filled(String action, SortedMap<String, Object> with) {
    SortedMap<String, Object> filled = new TreeMap<>(with);
    for (String name : with.keySet()) {
      if (with.get(name) instanceof String text) {
        named(text)
            .filter(_ -> takesConstants(action, name))
            .ifPresent(value -> filled.put(name, value));
      }
    }
    return filled;
  }

  private boolean takesConstants(String action, String input) {
    return catalogue
        .find(action)
        .flatMap(contract -> ContractSchema.of(contract).input(input))
        .filter(ContractSchema.Input::takesNoTemplate)
        .isPresent();
  }
}
