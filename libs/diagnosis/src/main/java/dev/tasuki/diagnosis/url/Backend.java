package dev.tasuki.diagnosis.url;

import dev.tasuki.diagnosis.snapshot.ApiObject;

/** A Service that gets the requests for a URL. A route may name one that does not exist. */
record Backend(String namespace, String service) {
  static Backend of(ApiObject service) {
    return new Backend(service.namespace(), service.name());
  }
}
