package dev.tasuki.activities.gitops.compare;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.gitops.FaultyValue;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A scalar field of an object.
 *
 * @param namespace empty if the manifest leaves it to the controller
 * @param object its kind and name, without the hash that Kustomize appends to a generated one
 * @param path keys, and for the items of a list their names or else their positions
 */
public record ObjectField(String namespace, String object, List<String> path) {
  private static final Pattern GENERATED = Pattern.compile("-[24-9bcdfghkmt]{10}$");
  private static final Pattern DIGEST = Pattern.compile("(sha256:)?\\p{XDigit}{32,}");

  public ObjectField {
    object = object.matches("(ConfigMap|Secret)/.*") ? withoutHash(object) : object;
    path = List.copyOf(path);
  }

  public static ObjectField of(FaultyValue fault) {
    return new ObjectField(fault.namespace(), fault.object(), fault.path());
  }

  static String withoutHash(String name) {
    return GENERATED.matcher(name).replaceFirst("");
  }

  /** Whether the two are one field, although only one may have its namespace. */
  public boolean isSame(ObjectField other) {
    return object.equals(other.object)
        && path.equals(other.path)
        && (namespace.isEmpty() || other.namespace.isEmpty() || namespace.equals(other.namespace));
  }

  /** Whether it is an amount, of which a diagnosis asks for more or for less. */
  public boolean isAmount() {
    return path.contains("resources")
        || path.contains("hard")
        || String.join(".", path).toLowerCase(Locale.ROOT).endsWith("replicas");
  }

  /** Whether such a change only follows that of a ConfigMap or Secret, as a checksum does. */
  public boolean isDerived(String before, String after) {
    boolean checksum =
        path.contains("annotations")
            && path.getLast().matches("(?i).*(checksum|hash|sum\\b).*")
            && DIGEST.matcher(before).matches()
            && DIGEST.matcher(after).matches();
    return checksum
        || (GENERATED.matcher(before).find()
            && GENERATED.matcher(after).find()
            && !path.getLast().equals("image")
            && withoutHash(before).equals(withoutHash(after)));
  }

  /** Tells a value again without holding it. Equal amounts have one digest. */
  public String digest(String value) {
    double amount = isAmount() ? ApiFields.quantity(value) : 0;
    String digest = Json.digestOfText(path + "=" + (amount > 0 ? String.valueOf(amount) : value));
    return digest.substring(digest.length() - 12);
  }

  /** Such as {@code containers.api.image}. */
  public String shown() {
    return OutsideText.line(
        Masks.over(String.join(".", path).replaceFirst("^spec\\.template\\.spec\\.", "")), 120);
  }
}
