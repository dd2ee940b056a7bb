# The files of an interactive store, as release 6e0e9fba wrote them. Never regenerate them.
history.jsonl: |
  {"index":0,"ms":8,"note":"the servers start","version":1,"program":"task-10","nodes":3}
  {"index":1,"ms":1119,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key1\"","value":"value1"}}
  {"index":2,"ms":1252,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key1\"","value":"value1"},"result":{"type":"write_ok"}}
  {"index":3,"ms":1258,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key2\"","value":"value2"}}
  {"index":4,"ms":1299,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key2\"","value":"value2"},"result":{"type":"write_ok"}}
  {"index":5,"ms":1305,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key3\"","value":"value3"}}
  {"index":6,"ms":1389,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key3\"","value":"value3"},"result":{"type":"write_ok"}}
  {"index":7,"ms":1393,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key4\"","value":"value4"}}
  {"index":8,"ms":1465,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key4\"","value":"value4"},"result":{"type":"write_ok"}}
  {"index":9,"ms":1471,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key5\"","value":"value5"}}
  {"index":10,"ms":1555,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key5\"","value":"value5"},"result":{"type":"write_ok"}}
  {"index":11,"ms":1557,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key6\"","value":"value6"}}
  {"index":12,"ms":1630,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key6\"","value":"value6"},"result":{"type":"write_ok"}}
  {"index":13,"ms":1633,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"key7\"","value":"value7"}}
  {"index":14,"ms":1688,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"key7\"","value":"value7"},"result":{"type":"write_ok"}}
  {"index":15,"ms":1693,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"1","value":2}}
  {"index":16,"ms":1739,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"1","value":2},"result":{"type":"write_ok"}}
  {"index":17,"ms":1740,"client":"c1","node":"n1","type":"invoke","operation":{"type":"write","key":"\"j\"","value":"{\"a\":1}"}}
  {"index":18,"ms":1790,"client":"c1","node":"n1","type":"ok","operation":{"type":"write","key":"\"j\"","value":"{\"a\":1}"},"result":{"type":"write_ok"}}
  {"index":19,"ms":1793,"client":"c1","node":"n1","type":"invoke","operation":{"type":"cas","key":"\"key1\"","from":"value1","to":"new"}}
  {"index":20,"ms":1855,"client":"c1","node":"n1","type":"ok","operation":{"type":"cas","key":"\"key1\"","from":"value1","to":"new"},"result":{"type":"cas_ok"}}
n1/n1.json: |
  {"version":1,"node":"n1","lives":1,"durable":{"currentTerm":1,"votedFor":"n1","log":[{"term":1,"command":{"op":"cas","key":"\"key1\"","expected":"value1","value":"new","clientId":"c1","seq":13}}],"lastDiscardedIndex":10,"snapshot":{"lastIncludedIndex":10,"lastIncludedTerm":1,"data":{"machine":{"values":{"$":"m","v":[["\"key1\"","value1"],["\"key2\"","value2"],["\"key3\"","value3"],["\"key4\"","value4"],["\"key5\"","value5"],["\"key6\"","value6"],["\"key7\"","value7"],["1",2],["\"j\"","{\"a\":1}"]]},"lastApplied":10},"sessions":{"client c1":{"seq":12,"result":{"ok":true,"value":null}}}}}}}
n2/n2.json: |
  {"version":1,"node":"n2","lives":1,"durable":{"currentTerm":1,"votedFor":"n1","log":[{"term":1,"command":{"op":"put","key":"\"key5\"","value":"value5","clientId":"c1","seq":8}},{"term":1,"command":{"op":"put","key":"\"key6\"","value":"value6","clientId":"c1","seq":9}},{"term":1,"command":{"op":"put","key":"\"key7\"","value":"value7","clientId":"c1","seq":10}},{"term":1,"command":{"op":"put","key":"1","value":2,"clientId":"c1","seq":11}},{"term":1,"command":{"op":"put","key":"\"j\"","value":"{\"a\":1}","clientId":"c1","seq":12}},{"term":1,"command":{"op":"cas","key":"\"key1\"","expected":"value1","value":"new","clientId":"c1","seq":13}}],"lastDiscardedIndex":5,"snapshot":{"lastIncludedIndex":5,"lastIncludedTerm":1,"data":{"machine":{"values":{"$":"m","v":[["\"key1\"","value1"],["\"key2\"","value2"],["\"key3\"","value3"],["\"key4\"","value4"]]},"lastApplied":5},"sessions":{"client c1":{"seq":7,"result":{"ok":true,"value":null}}}}}}}
n2/n2.json.2007-15.draft: |
  {"version":1,"node":"n2","lives":1,"durable":{"currentTerm":1,"votedFor":"n1","log":[{"term":1,"command":{"op":"cas","key":"\"key1\"","expected":"value1","value":"new","clientId":"c1","seq":13}}],"lastDiscardedIndex":10,"snapshot":{"lastIncludedIndex":10,"lastIncludedTerm":1,"data":{"machine":{"values":{"$":"m","v":[["\"key1\"","value1"],["\"key2\"","value2"],["\"key3\"","value3"],["\"key4\"","value4"],["\"key5\"","value5"],["\"key6\"","value6"],["\"key7\"","value7"],["1",2],["\"j\"","{\"a\":1}"]]},"lastApplied":10},"sessions":{"client c1":{"seq":12,"result":{"ok":true,"value":null}}}}}}}
n3/n3.json: |
  {"version":1,"node":"n3","lives":1,"durable":{"currentTerm":1,"votedFor":"n1","log":[{"term":1,"command":{"op":"cas","key":"\"key1\"","expected":"value1","value":"new","clientId":"c1","seq":13}}],"lastDiscardedIndex":10,"snapshot":{"lastIncludedIndex":10,"lastIncludedTerm":1,"data":{"machine":{"values":{"$":"m","v":[["\"key1\"","value1"],["\"key2\"","value2"],["\"key3\"","value3"],["\"key4\"","value4"],["\"key5\"","value5"],["\"key6\"","value6"],["\"key7\"","value7"],["1",2],["\"j\"","{\"a\":1}"]]},"lastApplied":10},"sessions":{"client c1":{"seq":12,"result":{"ok":true,"value":null}}}}}}}
