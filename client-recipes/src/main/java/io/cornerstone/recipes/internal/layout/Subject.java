package io.cornerstone.recipes.internal.layout;

/** The recipe that a key belongs to, as notes and observers name it. */
public record Subject(RecipeKind kind, String name) {}
