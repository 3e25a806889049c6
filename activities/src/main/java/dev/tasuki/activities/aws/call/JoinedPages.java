package dev.tasuki.activities.aws.call;

import dev.tasuki.catalogue.aws.operation.AwsOperation.Paging;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the pages of a paginated operation and merges them into one response. */
public final class JoinedPages {
  /** In the answer of an operation with pages: whether AWS may have more. */
  public static final String TRUNCATED = "truncated";

  /** Pages may be empty, so the number of items alone ends nothing. */
  private static final int MOST_PAGES = 200;

  private final Paging paging;
  private final int mostItems;
  private final Map<String, Object> results = new TreeMap<>();
  private boolean full;
  private boolean cut;

  private JoinedPages(Paging paging, int mostItems) {
    this.paging = paging;
    this.mostItems = mostItems;
  }

  /**
   * The first answer, with the lists of all pages.
   *
   * @param inTime asked before each further page
   */
  public static AwsAnswer read(
      AwsCall call, int mostItems, BooleanSupplier inTime, Function<AwsCall, AwsAnswer> reading) {
    return AwsServices.of(call.service())
        .operation(call.operation())
        .paging()
        .map(paging -> new JoinedPages(paging, mostItems).follow(call, inTime, reading))
        .orElseGet(() -> reading.apply(call));
  }

  private AwsAnswer follow(
      AwsCall call, BooleanSupplier inTime, Function<AwsCall, AwsAnswer> reading) {
    AwsAnswer first = reading.apply(call);
    add(first);
    Set<AwsCall> asked = new HashSet<>(Set.of(call));
    Optional<AwsCall> next = after(first, call);
    while (next.isPresent()
        && !full
        && asked.size() < MOST_PAGES
        && inTime.getAsBoolean()
        && asked.add(next.get())) {
      AwsAnswer page = reading.apply(next.get());
      add(page);
      next = after(page, call);
    }
    SortedMap<String, Object> joined = new TreeMap<>(first.fields());
    for (Map.Entry<String, Object> result : results.entrySet()) {
      joined = with(joined, result.getKey(), result.getValue());
    }
    boolean truncated = cut || next.isPresent();
    if (paging.more().isPresent()) {
      joined = with(joined, paging.more().get(), truncated);
    }
    joined.keySet().removeAll(paging.outputTokens());
    joined.put(TRUNCATED, truncated);
    return new AwsAnswer(joined, first.requestId());
  }

  private Optional<AwsCall> after(AwsAnswer page, AwsCall call) {
    if (paging.more().isPresent() && !page.bool(paging.more().get())) {
      return Optional.empty();
    }
    Optional<AwsCall> next = Optional.empty();
    for (int i = 0; i < paging.inputTokens().size(); i++) {
      Object token = at(page, paging.outputTokens().get(i));
      if (token != null && !token.equals("") && !token.equals(Map.of())) {
        next = Optional.of(next.orElse(call).with(paging.inputTokens().get(i), token));
      }
    }
    // AWS says that there is more, and not where.
    cut |= next.isEmpty() && paging.more().isPresent();
    return next;
  }

  private void add(AwsAnswer page) {
    for (String path : paging.results()) {
      Object value = at(page, path);
      if (value != null
          && results.merge(path, value, JoinedPages::join) instanceof List<?> items
          && items.size() >= mostItems) {
        full = true;
        cut |= items.size() > mostItems;
        results.put(path, List.copyOf(items.subList(0, mostItems)));
      }
    }
  }

  private static Object join(Object before, Object more) {
    return switch (before) {
      case List<?> items when more instanceof List<?> others ->
          Stream.concat(items.stream(), others.stream()).toList();
      case Map<?, ?> entries when more instanceof Map<?, ?> others -> {
        Map<Object, Object> all = new TreeMap<>(entries);
        all.putAll(others);
        yield all;
      }
      case Long count when more instanceof Long other -> count + other;
      case String text -> text + more;
      default -> before;
    };
  }

  private static @Nullable Object at(AwsAnswer page, String path) {
    Object value = page.fields();
    for (String name : path.split("\\.", -1)) {
      value = value instanceof Map<?, ?> fields ? fields.get(name) : null;
    }
    return value;
  }

  private static SortedMap<String, Object> with(
      @Nullable Object structure, String path, Object value) {
    SortedMap<String, Object> copy = new TreeMap<>();
    if (structure instanceof Map<?, ?> fields) {
      fields.forEach((name, field) -> copy.put(name.toString(), field));
    }
    String[] names = path.split("\\.", 2);
    copy.put(names[0], names.length == 1 ? value : with(copy.get(names[0]), names[1], value));
    return copy;
  }
}
