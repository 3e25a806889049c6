package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** A record with some other values, so that a test shows only what differs. */
public record Copy<R extends Record>(R result) {
  public static <R extends Record> Copy<R> of(R original) {
    return new Copy<>(original);
  }

  @SuppressWarnings("unchecked") // The copy has the class of the original.
  public Copy<R> with(String name, Object value) {
    RecordComponent[] components = result.getClass().getRecordComponents();
    assertThat(components).extracting(RecordComponent::getName).contains(name);
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] =
            components[i].getName().equals(name)
                ? value
                : components[i].getAccessor().invoke(result);
      }
      return of((R) result.getClass().getConstructor(types).newInstance(values));
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot be copied with another " + name, e);
    }
  }
}
