package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Inverse;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One call of an action, as far as it is known.
 *
 * @param inputs with {@code *} for each expression
 * @param here false if its target is surely in another account, or in none
 */
public record WrittenCall(ContractFacts facts, SortedMap<String, Object> inputs, boolean here) {
  /** The call that undoes it, if the catalogue has one and the known inputs decide which. */
  public Optional<WrittenCall> inverse(Catalogue catalogue) {
    if (!(facts.inverse() instanceof Inverse.ByAction inverse)) {
      return Optional.empty();
    }
    SortedMap<String, Object> with = inverse.inputs(inputs);
    return catalogue
        .find(inverse.action())
        .map(contract -> contract.choose(with))
        .filter(ContractFacts.class::isInstance)
        .map(chosen -> new WrittenCall((ContractFacts) chosen, with, here));
  }
}
