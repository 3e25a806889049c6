package dev.tasuki.values.message;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Marks a {@link Text}, or a list of them, that is stored beside a field with its English. It is
 * left out where it adds nothing, so a record of an older build is written again byte for byte.
 */
@Retention(RetentionPolicy.RUNTIME)
@JacksonAnnotationsInside
@JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = Beside.OnlyEnglish.class)
public @interface Beside {
  /** Jackson leaves out the values that this equals. */
  final class OnlyEnglish {
    @Override
    public boolean equals(@Nullable Object value) {
      return value instanceof List<?> texts
          ? texts.stream().allMatch(this::equals)
          : value instanceof Text text && text.isUnkeyed();
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }
}
