package dev.tasuki.values.message;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A text for users: a key with arguments, rendered in the reader's language where it is shown.
 * Immutable, and safe to use in workflow code.
 *
 * <pre>{@code
 * Text.of("drain.of", 3, "shop/api")   // drain.of=pods of {1}: {0}
 * Text.of("undo.none-because", Text.of("delete.already-gone", pod)) // an argument may be a Text
 * Text.literal(step.message())          // written by an author or another system
 * Text.join("; ", effects)
 * }</pre>
 *
 * <p>A key stands in one pair of the files that {@link Bundles} lists. Write it, or at least its
 * beginning, as a string literal, so that {@code TextKeysTest} can check it. Histories store keys:
 * reword a sentence freely, but use a new key if its arguments change, and move the old one to
 * {@code message/retired}. {@link WithEnglish} gives programs the English of a record's text.
 */
public final class Text {
  /** Says nothing. */
  public static final Text EMPTY = literal("");

  /** The most characters that {@link #rendered} keeps of each language. */
  public static final int LONGEST_RENDERED = 1600;

  private static final Pattern CONTROLS = Pattern.compile("\\p{Cntrl}+");

  /** An empty text needs no punctuation either. */
  private static final Pattern OWN_STOP = Pattern.compile("(?:^|[.!?…。！？])\\s*$");

  /** See {@link TextForm}. */
  private final Object form;

  private final String english;

  private Text(Object form, String english) {
    this.form = form;
    this.english = english;
  }

  /**
   * The sentence of a key.
   *
   * @param arguments texts, instants, or data, which is inserted as {@code %s} writes it
   * @throws IllegalArgumentException if there is no such key, or it needs more arguments
   */
  public static Text of(String key, @Nullable Object... arguments) {
    // Every text passes through here, and streams would take half of the time.
    Object[] form = new Object[arguments.length + 1];
    List<String> parts = new ArrayList<>(arguments.length);
    form[0] = StoredKeys.storedName(key);
    for (int at = 0; at < arguments.length; at++) {
      Text part = argument(arguments[at]);
      form[at + 1] = part.form;
      parts.add(part.english);
    }
    Optional<String> english = Bundles.fill(key, parts, Locale.ENGLISH);
    if (english.isEmpty()) {
      throw new IllegalArgumentException(
          "no text \"%s\" with %d arguments".formatted(key, parts.size()));
    }
    return new Text(List.of(form), english.get());
  }

  /** Whether a key has a sentence. This is for keys that end in a word from an open set. */
  public static boolean exists(String key) {
    return Bundles.has(key);
  }

  /** What an author, a user or another system wrote. It is the same in every language. */
  public static Text literal(String text) {
    return new Text(text, text);
  }

  /**
   * English that was stored without its key, as earlier releases did. It is shown as it is. Unlike
   * a {@link #literal}, it adds no field to the JSON of a record, which so keeps its digest.
   */
  public static Text unkeyed(String english) {
    return english.isEmpty() ? EMPTY : new Text(List.of(TextForm.UNKEYED, english), english);
  }

  /**
   * A summary, description or reason of an action contract. Contracts hold these as strings,
   * because teams write their own and runs pin them. The wording of a shipped one finds its key,
   * and a team's own is literal.
   */
  public static Text ofContract(String english) {
    return ContractTexts.find(english).orElseGet(() -> literal(english));
  }

  /** A sentence that comes in both languages. If its Japanese is empty, the English is shown. */
  public static Text translated(String english, String japanese) {
    return new Text(List.of(TextForm.TRANSLATED, english, japanese), english);
  }

  /** Several texts, with the same punctuation between them in every language. */
  public static Text join(String separator, List<Text> parts) {
    if (parts.size() <= 1) {
      return parts.isEmpty() ? EMPTY : parts.getFirst();
    }
    List<Text> arguments = new ArrayList<>(parts);
    arguments.addFirst(literal(separator));
    return new Text(form(TextForm.JOINED, arguments), String.join(separator, inEnglish(parts)));
  }

  /** The same for parts that are texts or data, as the arguments of {@link #of} are. */
  public static Text join(String separator, Object first, Object... more) {
    List<Text> parts = new ArrayList<>(List.of(argument(first)));
    Arrays.stream(more).map(Text::argument).forEach(parts::add);
    return join(separator, parts);
  }

  /** One sentence after the other: with semicolons in English, with full stops in Japanese. */
  public static Text sentences(List<Text> sentences) {
    return sentences.size() <= 1
        ? join("", sentences)
        : new Text(form(TextForm.SENTENCES, sentences), String.join("; ", inEnglish(sentences)));
  }

  /** The English of each. */
  public static List<String> inEnglish(List<Text> texts) {
    return texts.stream().map(Text::english).toList();
  }

  /** This sentence, and then another; see {@link #sentences}. */
  public Text then(Text next) {
    return sentences(List.of(this, next));
  }

  /** The same, where there may be no other sentence. */
  public Text then(Optional<Text> next) {
    return next.isPresent() ? then(next.get()) : this;
  }

  /** As {@link #then}, after words that may have their own full stop, such as a user's reason. */
  public Text followedBy(Text next) {
    return OWN_STOP.matcher(english).find() ? join(" ", this, next) : then(next);
  }

  /** In English, as it was when the text was made. */
  public String english() {
    return english;
  }

  /**
   * The same text with this English, where those very words were stored or signed. {@link #EMPTY}
   * gives an {@link #unkeyed} one.
   */
  public Text withEnglish(String words) {
    return isUnkeyed() ? unkeyed(words) : new Text(form, words);
  }

  /** Whether its form gives the same English again, which that of a cut text may not. */
  boolean isWholeWithoutEnglish() {
    return TextForm.english(form).filter(english::equals).isPresent();
  }

  /** In Japanese for {@code ja}; in English otherwise, or if a key is unknown. Not escaped. */
  public String in(Locale language) {
    return Bundles.isJapanese(language) ? in(language, UnaryOperator.identity()) : english;
  }

  /**
   * The same, with other times.
   *
   * @param times rewrites each instant, and unkeyed English, which may hold some; never data
   */
  public String in(Locale language, UnaryOperator<String> times) {
    return isUnkeyed()
        ? times.apply(english)
        : TextForm.render(form, language, times).orElse(english);
  }

  /**
   * An argument of the first sentence with this key, here or further inside. Code that depends on
   * what a text says asks this, and never reads its words.
   */
  public Optional<Text> argumentOf(String key, int index) {
    return TextForm.argumentOf(form, StoredKeys.storedName(key), index)
        .filter(found -> TextForm.english(found).isPresent())
        .map(Text::read);
  }

  /** What was joined to make it; otherwise the text alone. */
  public List<Text> parts() {
    return form instanceof List<?> list && list.indexOf(TextForm.JOINED) == 0
        ? list.stream().skip(2).map(Text::read).toList()
        : List.of(this);
  }

  /** With another text wherever that part stands. */
  public Text replace(Text part, Text other) {
    return read(TextForm.replace(form, inner -> inner.equals(part.form) ? other.form : inner));
  }

  /** Says what stands in the place of one argument of a text. */
  @FunctionalInterface
  public interface Editor {
    /**
     * The argument itself, or another text.
     *
     * @param key of the sentence; of a joined text its separator
     */
    Text edit(String key, int index, Text argument);
  }

  /**
   * With other arguments, or other parts if it is joined. Only its own are offered to the editor,
   * not those further inside. A text with a key that this build lacks stays as it is.
   */
  public Text edited(Editor editor) {
    Object edited = TextForm.edit(form, editor);
    return edited.equals(form)
        ? this
        : TextForm.english(edited).map(said -> new Text(edited, said)).orElse(this);
  }

  /** Whether an author, a user or another system wrote all of it. */
  public boolean isLiteral() {
    return form instanceof String;
  }

  /** With all its data rewritten, for example to hide an id. Keys and separators stay. */
  public Text rewritten(UnaryOperator<String> change) {
    return new Text(TextForm.rewrite(form, change), change.apply(english));
  }

  /**
   * As one line of bounded length in each language, without its keys. See {@link BothLanguages}.
   */
  public Text rendered() {
    Text line = oneLine();
    return translated(
        ShortText.of(line.english, LONGEST_RENDERED),
        ShortText.of(line.in(Locale.JAPANESE).replace("。 ", "。"), LONGEST_RENDERED));
  }

  /** With spaces in place of line breaks and other control characters. */
  public Text oneLine() {
    return new Text(
        TextForm.replace(form, inner -> inner instanceof String data ? oneLine(data) : inner),
        oneLine(english).strip());
  }

  private static String oneLine(String text) {
    return CONTROLS.matcher(text).replaceAll(" ");
  }

  public boolean isEmpty() {
    return english.isEmpty();
  }

  /** With at most this many characters in English, and with its arguments cut to fit. */
  public Text cut(int most) {
    return english.length() <= most
        ? this
        : new Text(TextForm.cut(form, most), ShortText.of(english, most));
  }

  /** Whether nothing is known of it but its English. */
  public boolean isUnkeyed() {
    return isEmpty() || (form instanceof List<?> list && list.indexOf(TextForm.UNKEYED) == 0);
  }

  @JsonValue
  Object form() {
    return form;
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static Text read(Object form) {
    if (form instanceof Text joined) {
      return joined;
    }
    if (form instanceof Map<?, ?> both && both.get("en") instanceof String english) {
      return translated(english, Objects.toString(both.get("ja"), ""));
    }
    return new Text(form, TextForm.english(form).orElseGet(form::toString));
  }

  private static Text argument(@Nullable Object value) {
    return switch (value) {
      case Text text -> text;
      case Instant time -> new Text(List.of(TextForm.TIME, time.toString()), time.toString());
      case null, default -> literal(String.valueOf(value));
    };
  }

  private static List<Object> form(String key, List<Text> arguments) {
    List<Object> form = new ArrayList<>(List.of(key));
    arguments.forEach(argument -> form.add(argument.form));
    return List.copyOf(form);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Text text && form.equals(text.form) && english.equals(text.english);
  }

  @Override
  public int hashCode() {
    return english.hashCode();
  }

  /** The English. */
  @Override
  public String toString() {
    return english;
  }
}
