package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.print.Fields;
import io.cornerstone.cli.ctl.print.Json;
import io.cornerstone.cli.ctl.print.Output;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.ctl.print.View;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import java.util.List;

/** Results of get, put, del and txn, also as parts of a transaction. */
final class KvViews {
  private KvViews() {}

  record Got(GetResult result) implements View {
    @Override
    public void simple(Text text) {
      result.kvs().forEach(text::kv);
    }

    @Override
    public String json() {
      return object().toString();
    }

    @Override
    public void writeJson(Output out, boolean isHex) {
      new Json()
          .header(result.header())
          .writeWith("kvs", result.kvs(), withCounts(new Json()), out);
    }

    Json object() {
      return withCounts(new Json().header(result.header()).add("kvs", jsons(result.kvs())));
    }

    private Json withCounts(Json json) {
      return json.add("more", result.more()).add("count", result.count());
    }

    @Override
    public void fields(Fields fields) {
      fields.header(result.header());
      result.kvs().forEach(kv -> fields.kv("", kv));
      fields.add("More", result.more()).add("Count", result.count());
    }
  }

  record Done(PutResult result) implements View {
    @Override
    public void simple(Text text) {
      text.line("OK");
      result.prevKv().ifPresent(text::kv);
    }

    @Override
    public String json() {
      return object().toString();
    }

    Json object() {
      Json json = new Json().header(result.header());
      return result.prevKv().map(kv -> json.add("prev_kv", Json.of(kv))).orElse(json);
    }

    @Override
    public void fields(Fields fields) {
      fields.header(result.header());
      result.prevKv().ifPresent(kv -> fields.kv("Prev", kv));
    }
  }

  record Deleted(DeleteResult result) implements View {
    @Override
    public void simple(Text text) {
      text.line(Long.toString(result.deleted()));
      result.prevKvs().forEach(text::kv);
    }

    @Override
    public String json() {
      return object().toString();
    }

    Json object() {
      return new Json()
          .header(result.header())
          .add("deleted", result.deleted())
          .add("prev_kvs", jsons(result.prevKvs()));
    }

    @Override
    public void fields(Fields fields) {
      fields.header(result.header()).add("Deleted", result.deleted());
      result.prevKvs().forEach(kv -> fields.kv("Prev", kv));
    }
  }

  record Committed(TxnResult result) implements View {
    @Override
    public void simple(Text text) {
      text.line(result.succeeded() ? "SUCCESS" : "FAILURE");
      for (OpResult op : result.results()) {
        text.line("");
        view(op).simple(text);
      }
    }

    @Override
    public String json() {
      return object().toString();
    }

    Json object() {
      return new Json()
          .header(result.header())
          .add("succeeded", result.succeeded())
          .add("responses", result.results().stream().map(Committed::response).toList());
    }

    @Override
    public void fields(Fields fields) {
      fields.header(result.header()).add("Succeeded", result.succeeded());
      result.results().forEach(op -> view(op).fields(fields));
    }

    private static View view(OpResult op) {
      return switch (op) {
        case OpResult.Get(var get) -> new Got(get);
        case OpResult.Put(var put) -> new Done(put);
        case OpResult.Delete(var delete) -> new Deleted(delete);
        case OpResult.Nested(var nested) -> new Committed(nested);
      };
    }

    private static Json response(OpResult op) {
      Json of = new Json();
      switch (op) {
        case OpResult.Get(var get) -> of.add("ResponseRange", new Got(get).object());
        case OpResult.Put(var put) -> of.add("ResponsePut", new Done(put).object());
        case OpResult.Delete(var delete) ->
            of.add("ResponseDeleteRange", new Deleted(delete).object());
        case OpResult.Nested(var nested) -> of.add("ResponseTxn", new Committed(nested).object());
      }
      return new Json().add("Response", of);
    }
  }

  private static List<Json> jsons(List<KeyValue> kvs) {
    return kvs.stream().map(Json::of).toList();
  }
}
