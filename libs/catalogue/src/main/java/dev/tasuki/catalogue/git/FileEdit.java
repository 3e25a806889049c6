package dev.tasuki.catalogue.git;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** One of the edits of {@code git.commit}. Its operation decides which other inputs it takes. */
public record FileEdit(
    @Describe(
            value = "The file, from the root of the repository.",
            example = "apps/shop/values.yaml")
        @Bounds(min = "1", max = "400")
        String file,
    @Describe(
            value = "What to do; see [Read and edit files in Git](../write/git.md).",
            example = "set")
        Operator op,
    @Describe(value = GitContracts.FIELD, example = "image.tag") @Bounds(min = "1", max = "800")
        Optional<String> field,
    @Describe(value = "The value to set, or the list item to add or remove.", example = "v2")
        Optional<Object> value,
    @Describe(value = "For `set`: the value that the field must have now.", example = "v1")
        Optional<Object> from,
    @Describe(
            value = "For `add`: the position of the item to insert before, from 0; -1 is the last.",
            example = "0")
        @Bounds(min = "-50000", max = "50000")
        Optional<Long> before,
    @Describe(value = "The exact text to look for.", example = "promo_banner")
        @Bounds(min = "1", max = "16000")
        Optional<String> find,
    @Describe(
            value = "Edits every occurrence of `find`. Otherwise, it must occur exactly once.",
            example = "true")
        Optional<Boolean> all,
    @Describe(value = "The text to write.", example = "sale_banner") @Bounds(max = "16000")
        Optional<String> text) {

  /** What an edit does, with the inputs that it needs and those that it may have. */
  @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
  public enum Operator {
    @JsonProperty("set")
    SET(List.of("field", "value"), "from"),
    @JsonProperty("add")
    ADD(List.of("field", "value"), "before"),
    @JsonProperty("remove")
    REMOVE(List.of("field"), "value"),
    @JsonProperty("replace")
    REPLACE(List.of("find", "text"), "all"),
    @JsonProperty("insert-before")
    INSERT_BEFORE(List.of("find", "text"), "all"),
    @JsonProperty("insert-after")
    INSERT_AFTER(List.of("find", "text"), "all"),
    @JsonProperty("remove-lines")
    REMOVE_LINES(List.of("find"), "all"),
    @JsonProperty("append")
    APPEND(List.of("text")),
    @JsonProperty("create-file")
    CREATE_FILE(List.of("text")),
    @JsonProperty("delete-file")
    DELETE_FILE(List.of());

    private final List<String> required;
    private final List<String> optional;

    Operator(List<String> required, String... optional) {
      this.required = required;
      this.optional = List.of(optional);
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** What is wrong with an edit that has these keys. */
    public Optional<Text> problemWith(Set<String> keys) {
      for (String key : required) {
        if (!keys.contains(key)) {
          return Optional.of(Text.of("git.edit-needs", word(), key));
        }
      }
      return keys.stream()
          .filter(key -> !key.equals("file") && !key.equals("op"))
          .filter(key -> !required.contains(key) && !optional.contains(key))
          .findFirst()
          .map(key -> Text.of("git.edit-takes-no", word(), key));
    }
  }
}
