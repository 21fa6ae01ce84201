;; Multiplies a code of 8-bit integers with the query, which is at address 0 as 16-bit integers (V9).
;; After a change, update kernel.ts with `npx vitest run vectors/kernel -u`.
(module
  (import "covey" "memory" (memory 1))
  ;; $length is a positive multiple of 16. It reads backward, because a scan visits the codes of a page in that direction.
  (func (export "dot") (param $code i32) (param $length i32) (result i32)
    (local $query i32) (local $sum v128)
    (local.set $code (i32.add (local.get $code) (local.get $length)))
    (local.set $query (i32.shl (local.get $length) (i32.const 1)))
    (loop $next
      (local.set $code (i32.sub (local.get $code) (i32.const 16)))
      (local.set $query (i32.sub (local.get $query) (i32.const 32)))
      (local.set $sum (i32x4.add (local.get $sum) (i32x4.add
        (i32x4.dot_i16x8_s (v128.load8x8_s offset=8 (local.get $code)) (v128.load offset=16 (local.get $query)))
        (i32x4.dot_i16x8_s (v128.load8x8_s (local.get $code)) (v128.load (local.get $query))))))
      (br_if $next (local.get $query)))
    (i32.add
      (i32.add (i32x4.extract_lane 0 (local.get $sum)) (i32x4.extract_lane 1 (local.get $sum)))
      (i32.add (i32x4.extract_lane 2 (local.get $sum)) (i32x4.extract_lane 3 (local.get $sum))))))
