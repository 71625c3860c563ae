package io.landfall.bot.api;

import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Role;
import java.time.Instant;
import java.util.Optional;

/**
 * Lets a program do one thing with one dataset.
 *
 * @param id is no secret
 * @param role exactly {@code VIEWER} to read rows, exactly {@code SENDER} to send files
 * @param name external text
 */
public record Token(
        String id, String dataset, Role role, String name, Person maker, Instant madeAt, Optional<Instant> usedAt) {}
