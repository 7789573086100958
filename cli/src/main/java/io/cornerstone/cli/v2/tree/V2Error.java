package io.cornerstone.cli.v2.tree;

/** The errors of the keys API, with etcd's codes, messages and HTTP statuses. */
public enum V2Error {
  KEY_NOT_FOUND(100, 404, "Key not found"),
  COMPARE_FAILED(101, 412, "Compare failed"),
  NOT_A_FILE(102, 403, "Not a file"),
  NOT_A_DIRECTORY(104, 400, "Not a directory"),
  KEY_EXISTS(105, 412, "Key already exists"),
  ROOT_READ_ONLY(107, 400, "Root is read only"),
  DIRECTORY_NOT_EMPTY(108, 403, "Directory not empty"),
  UNAUTHORIZED(110, 401, "The request requires user authentication"),
  PREV_VALUE_REQUIRED(201, 400, "PrevValue is Required in POST form"),
  BAD_TTL(202, 400, "The given TTL in POST form is not a number"),
  BAD_INDEX(203, 400, "The given index in POST form is not a number"),
  INVALID_FIELD(209, 400, "Invalid field"),
  INVALID_FORM(210, 400, "Invalid POST form"),
  REFRESH_WITH_VALUE(211, 400, "Value provided on refresh"),
  REFRESH_WITHOUT_TTL(212, 400, "A TTL must be provided on refresh"),
  INTERNAL(300, 500, "Raft Internal Error"),
  INDEX_CLEARED(401, 400, "The event in requested index is outdated and cleared");

  private final int code;
  private final int status;
  private final String message;

  V2Error(int code, int status, String message) {
    this.code = code;
    this.status = status;
    this.message = message;
  }

  public int code() {
    return code;
  }

  public int status() {
    return status;
  }

  public String message() {
    return message;
  }
}
