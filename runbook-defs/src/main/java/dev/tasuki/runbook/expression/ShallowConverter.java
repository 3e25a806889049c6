package dev.tasuki.runbook.expression;

import com.google.common.collect.ImmutableSet;
import dev.cel.common.CelContainer;
import dev.cel.common.CelOptions;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.values.CelValueConverter;
import dev.cel.common.values.CelValueProvider;
import dev.cel.common.values.OptionalValue;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeImpl;
import dev.cel.runtime.DefaultDispatcher;
import dev.cel.runtime.planner.ProgramPlanner;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Function;

/**
 * Hands values to CEL without looking into lists and maps; an item is converted when it is read.
 *
 * <p>CEL's own converter copies a whole value whenever an expression names it, and the result of a
 * loop in every round. A filter over 1,000 nodes then takes seconds, longer than a workflow task
 * may.
 */
final class ShallowConverter extends CelValueConverter {
  private final CelValueConverter scalars;

  private ShallowConverter(CelValueConverter scalars) {
    this.scalars = scalars;
  }

  /** The runtime's planner with this converter. CEL's builder has no setting for that. */
  static ProgramPlanner plannerOf(CelRuntime runtime) {
    try {
      Method planner = CelRuntimeImpl.class.getDeclaredMethod("planner");
      planner.setAccessible(true);
      Object original = planner.invoke(runtime);
      return ProgramPlanner.newPlanner(
          (CelTypeProvider) part(original, "typeProvider"),
          (CelValueProvider) part(original, "valueProvider"),
          (DefaultDispatcher) part(original, "dispatcher"),
          new ShallowConverter((CelValueConverter) part(original, "celValueConverter")),
          (CelContainer) part(original, "container"),
          (CelOptions) part(original, "options"),
          ImmutableSet.of());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of CEL has another planner", e);
    }
  }

  private static Object part(Object planner, String name) throws ReflectiveOperationException {
    Field field = ProgramPlanner.class.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(planner);
  }

  @Override
  public Object toRuntimeValue(Object value) {
    return switch (value) {
      // A field that was selected from an optional map is as it was in the map.
      case OptionalValue<?, ?> selected when !selected.isZeroValue() ->
          OptionalValue.create(toRuntimeValue(selected.value()));
      case Collection<?> _, Map<?, ?> _, Optional<?> _ -> super.toRuntimeValue(value);
      default -> scalars.toRuntimeValue(value);
    };
  }

  /** The variable of {@code cel.bind} is a list without an index, which {@code +} would alter. */
  @Override
  protected Object mapContainer(Object value, Function<Object, Object> mapper) {
    return value instanceof Collection<?> items && !(items instanceof RandomAccess)
        ? List.copyOf(items)
        : value;
  }
}
