package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the Services that a text names by their bare names, which no form marks as addresses. */
record NamedServices(Services services, Workload speaker) {
  private static final Pattern WORD = Pattern.compile("[a-z0-9/][-\\w./]*");

  /** A name that follows one of these is that of a client or an account. */
  private static final Set<String> BEFORE_A_CLIENT =
      Set.of("user", "username", "role", "client", "as", "by", "caller");

  /** Leaves out the workload's own Services. */
  List<Address> in(String text) {
    List<Address> named = new ArrayList<>();
    String before = "";
    Matcher words = WORD.matcher(text.toLowerCase(Locale.ROOT));
    while (words.find()) {
      Address address = new Address(withoutFinalStops(words.group()), 0);
      if (!BEFORE_A_CLIENT.contains(before) && isOfAnother(address) && !named.contains(address)) {
        named.add(address);
      }
      before = address.host();
    }
    return named;
  }

  boolean isOfAnother(Address address) {
    return services
        .at(address, speaker)
        .filter(service -> !services.backends(service).contains(speaker))
        .isPresent();
  }

  private static String withoutFinalStops(String word) {
    int end = word.length();
    while (word.charAt(end - 1) == '.') {
      end--;
    }
    return word.substring(0, end);
  }
}
