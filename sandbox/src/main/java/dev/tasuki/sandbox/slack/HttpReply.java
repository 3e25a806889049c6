package dev.tasuki.sandbox.slack;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** An HTTP answer. */
record HttpReply(int status, SortedMap<String, String> headers, String body) {
  HttpReply {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }

  static HttpReply json(int status, String body) {
    return of(status, "application/json; charset=utf-8", body);
  }

  static HttpReply text(int status, String body) {
    return of(status, "text/plain; charset=utf-8", body);
  }

  static HttpReply of(int status, String type, String body) {
    return new HttpReply(status, new TreeMap<>(), body).with("Content-Type", type);
  }

  HttpReply with(String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(headers);
    more.put(name, value);
    return new HttpReply(status, more, body);
  }
}
