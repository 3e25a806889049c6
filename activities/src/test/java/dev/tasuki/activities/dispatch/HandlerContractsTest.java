package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.type.ValueType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HandlerContractsTest {
  static Collection<ActionContract<?, ?>> contracts() {
    return StandardCatalogue.get().all();
  }

  @Test
  void anOperationWithoutParametersOrWaitersNeedsOnlyItsName() {
    CallAws.Input input =
        Inputs.decode(
            CallAws.CONTRACT,
            new TreeMap<>(Map.of("service", "sts", "operation", "GetCallerIdentity")));

    assertThat(input.params()).isEmpty();
    assertThat(input.waiter()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("contracts")
  void theExamplesOfInputsAreInputs(ActionContract<?, ?> contract) {
    SortedMap<String, Object> example = new TreeMap<>();
    for (ContractSchema.Input input : ContractSchema.of(contract).inputs()) {
      switch (input.type()) {
        case ValueType.Listing(ValueType.Structure _) -> example.put(input.name(), List.of());
        case ValueType.Listing list ->
            example.put(input.name(), List.of(list.of() instanceof ValueType.Int ? 1L : "one"));
        case ValueType.Mapping map -> example.put(input.name(), new TreeMap<String, Object>());
        case ValueType.Structure _ ->
            example.put(
                input.name(),
                input.fields().stream()
                    .collect(
                        Collectors.toMap(
                            field -> field.name(),
                            field ->
                                field.type() instanceof ValueType.Listing
                                    ? List.of()
                                    : field.example())));
        case ValueType other -> example.put(input.name(), input.example());
      }
    }

    // The fields of "params" are those of the operation in the example.
    example.computeIfPresent("params", (_, _) -> Map.of("name", "prod-a"));
    assertThat(Inputs.decode(contract, example)).isNotNull();

    contract.facts(example).schema().inputs().stream()
        .filter(input -> !input.required() && !input.constant())
        .forEach(input -> example.remove(input.name()));
    assertThat(Inputs.decode(contract, example)).as("with its presets").isNotNull();
  }
}
