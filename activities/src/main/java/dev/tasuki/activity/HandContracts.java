package dev.tasuki.activity;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the contract of a hand by the types that the hand takes and gives. */
final class HandContracts {
  private static final Map<Class<?>, ActionContract<?, ?>> FOUND = new ConcurrentHashMap<>();

  private HandContracts() {}

  static ActionContract<?, ?> of(Class<?> hand) {
    return FOUND.computeIfAbsent(hand, HandContracts::find);
  }

  private static ActionContract<?, ?> find(Class<?> hand) {
    JavaType[] types = Json.mapper().constructType(hand).findTypeParameters(Hand.class);
    List<ActionContract<?, ?>> fitting =
        StandardCatalogue.get().all().stream()
            .filter(one -> types[0].hasRawClass(one.input()) && types[1].hasRawClass(one.output()))
            .toList();
    if (fitting.size() != 1) {
      throw new IllegalStateException(
          "%d contracts have the input and output of %s; make its contract a public constant in the module catalogue, or override contract()"
              .formatted(fitting.size(), hand.getSimpleName()));
    }
    return fitting.getFirst();
  }
}
