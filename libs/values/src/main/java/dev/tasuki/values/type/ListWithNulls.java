package dev.tasuki.values.type;

import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Approximations;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A list that has nulls. Expressions have no null, so they see only the other items, and every look
 * at those is reported to {@link Approximations}. The list is written with its nulls.
 */
public final class ListWithNulls extends AbstractList<Object> implements RandomAccess {
  private final List<@Nullable Object> all;
  private final List<Object> present;

  private ListWithNulls(List<@Nullable Object> all) {
    this.all = all;
    this.present = all.stream().filter(Objects::nonNull).toList();
  }

  /** Returns a list for expressions, which is a plain one if no item is null. */
  public static List<Object> of(List<@Nullable Object> items) {
    return items.stream().anyMatch(Objects::isNull)
        ? new ListWithNulls(items)
        : Collections.unmodifiableList(items);
  }

  /** Returns the items of any list with its nulls. */
  public static List<?> all(List<?> list) {
    return list instanceof ListWithNulls gappy ? gappy.all : list;
  }

  /** Converts the items of any list, and leaves its nulls in their places. */
  public static List<@Nullable Object> each(List<?> list, UnaryOperator<Object> convert) {
    List<@Nullable Object> items = new ArrayList<>();
    all(list).forEach(item -> items.add(item == null ? null : convert.apply(item)));
    return items;
  }

  @Override
  public Object get(int index) {
    Approximations.report(Alteration.Kind.WITHOUT_NULLS);
    return present.get(index);
  }

  @Override
  public int size() {
    Approximations.report(Alteration.Kind.WITHOUT_NULLS);
    return present.size();
  }
}
