/** Roles and limits of accounts, against the AWS stand-in. Enter by {@code AccountUnderTest}. */
@NullMarked
package dev.tasuki.sandbox.account;

import org.jspecify.annotations.NullMarked;
