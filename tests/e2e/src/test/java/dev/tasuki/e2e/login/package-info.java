/** Logging in with OpenID providers: a real Keycloak, and fakes of the hosted ones. */
@NullMarked
package dev.tasuki.e2e.login;

import org.jspecify.annotations.NullMarked;
