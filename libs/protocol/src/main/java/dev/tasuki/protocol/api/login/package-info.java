/** The bodies of the routes by which users sign in. */
@NullMarked
package dev.tasuki.protocol.api.login;

import org.jspecify.annotations.NullMarked;
