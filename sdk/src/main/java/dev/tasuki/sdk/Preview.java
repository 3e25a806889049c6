package dev.tasuki.sdk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What approvers read about a change, and the facts that their approval rests on. It is stored and
 * shown, so it must hold no secret. It is immutable: use the result of each method.
 *
 * <pre>{@code
 * return Preview.of("Scales checkout from 3 to 5 replicas.").fact("replicas", 3);
 * }</pre>
 */
public final class Preview {
  private final List<String> effects;
  private final List<String> effectsJa;
  private final Map<String, Object> facts;

  private Preview(List<String> effects, List<String> effectsJa, Map<String, Object> facts) {
    this.effects = List.copyOf(effects);
    this.effectsJa = List.copyOf(effectsJa);
    this.facts = Collections.unmodifiableMap(facts);
  }

  /** Begins a preview with a sentence that says what will change. */
  public static Preview of(String effect) {
    return new Preview(List.of(), List.of(), Map.of()).effect(effect);
  }

  /** Adds another sentence for approvers. */
  public Preview effect(String effect) {
    return new Preview(append(effects, effect), append(effectsJa, effect), facts);
  }

  /** Gives the Japanese version of the last sentence. */
  public Preview ja(String effect) {
    return new Preview(effects, append(effectsJa.subList(0, effects.size() - 1), effect), facts);
  }

  /**
   * Adds a fact about the target as it is now. If the fact differs when the change is due, Tasuki
   * requests a new approval. So leave out what changes by itself, such as the time or the length of
   * a busy queue. The change and its probe get the facts back from {@link Context#before}.
   *
   * @param value a small value that {@link Json#of} accepts; it must not be null or absent, and all
   *     facts together must fit into 16 KiB
   */
  public Preview fact(String name, Object value) {
    Object plain = Json.of(value).value();
    if (plain == null) {
      throw new IllegalArgumentException(
          "The fact \"" + name + "\" has no value. Give it one, such as false or \"none\".");
    }
    Map<String, Object> more = new TreeMap<>(facts);
    if (name.isBlank() || more.put(name, plain) != null) {
      throw new IllegalArgumentException("The fact \"" + name + "\" needs a name of its own.");
    }
    return new Preview(effects, effectsJa, more);
  }

  /** Returns the sentences for approvers. */
  public List<String> effects() {
    return effects;
  }

  /** Returns the same sentences, in Japanese where a Japanese version was given. */
  public List<String> effectsJa() {
    return effectsJa;
  }

  /** Returns the facts sorted by name, each in the form of {@link Json#value}. */
  public Map<String, Object> facts() {
    return facts;
  }

  @Override
  public String toString() {
    return String.join(" ", effects) + " " + Json.of(facts);
  }

  private static List<String> append(List<String> sentences, String sentence) {
    if (sentence.isBlank()) {
      throw new IllegalArgumentException("An effect is blank. Tell approvers what will change.");
    }
    List<String> more = new ArrayList<>(sentences);
    more.add(sentence);
    return more;
  }
}
